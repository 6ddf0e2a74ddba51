import DocumentEngine
import TestKit
import Testing

/// Checks the shell's output for typed input.
@Suite struct ShellTests {
  @Test(arguments: try GoldenScript.all(in: "Scripts/Shell")) func `scripts`(script: GoldenScript)
    throws
  {
    let harness = try FamilyHarness(documentEngineFamily)
    try script.check(beforeBlock: harness.reset, harness.run)
  }
}
