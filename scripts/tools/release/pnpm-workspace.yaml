# A separate workspace root, so that these packages are not in the lockfile of the repository.
packages: []

# These work without their install scripts.
allowBuilds:
  "@parcel/watcher": false
  esbuild: false
  yarn: false

pmOnFail: ignore
nodeVersion: 26.15.1
updateNotifier: false

# verdaccio requires a version that some registries do not have.
overrides:
  node-fetch: 2.7.0
