import Testing

/// Runs the tests for Scripts/test. Without this file the package manager would look for tests of
/// XCTest, of which there are none, and would need an index of all sources for that: a fifth of the
/// time of a build.
@main struct Runner {
  static func main() async { await Testing.__swiftPMEntryPoint() as Never }
}
