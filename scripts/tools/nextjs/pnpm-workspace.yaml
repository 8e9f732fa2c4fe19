# A separate workspace root, so that these packages are not in the lockfile of the repository.
packages: []

pmOnFail: ignore
nodeVersion: 26.15.1
updateNotifier: false
