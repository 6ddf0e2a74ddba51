// The package manager uses XCTMain.swift only if it is in a folder above a test target. This empty
// target turns it on for Scripts/test. A plain `swift test` must not use it, because `--filter`
// would stop working.
