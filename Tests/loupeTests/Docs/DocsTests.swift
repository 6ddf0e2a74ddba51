import EngineAPI
import Foundation
import Testing

@testable import Lessons
@testable import loupe

/// Runs the manual's examples and follows its links. CONTRIBUTING.md describes the two formats.
@Suite struct DocsTests {
  private struct ShellExample {
    var line: Int
    var command: String
    var expected: [String] = []
  }

  @Test(arguments: try DocsPage.all())
  func `examples give the results that the page shows`(page: DocsPage) throws {
    #expect(try mismatches(in: page) == [])
  }

  @Test(arguments: try DocsPage.all())
  func `links resolve to an existing file and heading`(page: DocsPage) throws {
    for (file, anchor) in page.links {
      #expect(FileManager.default.fileExists(atPath: file.path), "\(file.path)")
      guard let anchor else { continue }
      let target = try DocsPage(String(file.path.dropFirst(DocsPage.root.path.count + 1)))
      #expect(target.anchors.contains(anchor), "\(file.path)#\(anchor)")
    }
  }

  @Test func `every page is linked from the README or the manual's front page`() throws {
    let linked = try ["README.md", "docs/README.md"].flatMap { try DocsPage($0).links }
    let paths = Set(linked.map(\.file.path))
    for page in try DocsPage.all() where page.path != "README.md" {
      #expect(paths.contains("\(DocsPage.root.path)/\(page.path)"), "\(page.path)")
    }
  }

  @Test func `the README's transcript is the same at any typing speed`() throws {
    let readme = try DocsPage("README.md")
    let transcript = try #require(readme.fences.first { $0.language == "console" })
    for pause in ["10ms", "2s", "1h"] {
      let lines = readme.lines[transcript.range].flatMap { line -> [String] in
        guard case .input = PromptLine(line) else { return [line] }
        return ["> \\clock +\(pause)", "...", line]
      }
      #expect(try play(["```console"] + lines + ["```"], in: ScratchHome()) == [], "\(pause)")
    }
  }

  /// Shell examples run first, so that transcripts can read the files that they create.
  private func mismatches(in page: DocsPage) throws -> [String] {
    let home = try ScratchHome()
    var found: [String] = []
    for example in shellExamples(in: page) {
      let (status, output) = try home.run(shell: example.command)
      let lines = output.split(separator: "\n", omittingEmptySubsequences: false)
        .dropLast(output.isEmpty || output.hasSuffix("\n") ? 1 : 0).map(\.trimmedRight)
      var captures = ExpectedOutput.Captures()
      if status != 0 || !ExpectedOutput(example.expected).matches(lines, &captures) {
        found.append("line \(example.line): status \(status), output:\n\(output)")
      }
    }
    let transcripts = page.fences.filter { $0.language == "console" }
    guard !transcripts.isEmpty else { return found }
    let lines = transcripts.flatMap { ["```console"] + page.lines[$0.range] + ["```"] }
    return found + (try play(lines, in: home))
  }

  private func shellExamples(in page: DocsPage) -> [ShellExample] {
    var examples: [ShellExample] = []
    for index in page.fences.filter({ $0.language == "shell" }).flatMap(\.range) {
      let line = page.lines[index]
      if line.hasPrefix("$ ") {
        examples.append(ShellExample(line: index + 1, command: String(line.dropFirst(2))))
      } else if let last = examples.indices.last {
        if line.hasPrefix("> "), examples[last].expected.isEmpty {
          examples[last].command += "\n" + line.dropFirst(2)
        } else {
          examples[last].expected.append(line)
        }
      } else {
        Issue.record("line \(index + 1): a shell example begins with '$ '")
      }
    }
    return examples
  }

  /// Runs transcripts as a lesson, and returns the report if a result differs.
  private func play(_ lines: [String], in home: ScratchHome) throws -> [String] {
    let names = families.map(\.name).joined(separator: ", ")
    let head = ["---", "lesson: page", "title: Page", "families: [\(names)]", "---"]
    try Data((head + lines).joined(separator: "\n").utf8)
      .write(to: home.url.appending(path: "page.lesson.md"))
    let (status, output) = try home.run(["test", "page.lesson.md"])
    return status == 0 ? [] : [output]
  }
}
