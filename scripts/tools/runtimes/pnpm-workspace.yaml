# A separate workspace root, so that these packages are not in the lockfile of the repository.
packages: []

# Each install script moves the program for this platform to a fixed place in its package.
allowBuilds:
  bun: true
  deno: true

pmOnFail: ignore
nodeVersion: 26.15.1
updateNotifier: false
