import Demos
import EngineAPI
import Rendering
import Simulation
import Testing
import Workbench

@testable import Lessons
@testable import Shell

/// Every link target in the guide, lessons, glossary and help exists.
@Suite struct LinkTests {
  private static let lessons = Set(
    TutorialTests.course.lessons.flatMap { [$0.name] + $0.replaces }
      + TutorialTests.course.paths.map(\.name) + ["review"])

  private static let names = Set(
    TutorialTests.course.lessons.compactMap { $0.path.split(separator: "/").last.map(String.init) })

  /// Returns a sandbox in which to resolve links.
  private static func sandbox() -> LessonSandbox {
    var lesson = Lesson(path: "")
    lesson.families = ["kv"]
    let sandbox = LessonSandbox(for: lesson, with: LessonFixture().configuration)
    sandbox.console.hooks.glossary = { LessonFixture.glossary }
    return sandbox
  }

  @Test func `every link in the guide resolves`() throws {
    let sandbox = Self.sandbox()
    let families = sandbox.console.workbench.families.map(\.name)
    var count = 0
    for system in Guide.systems where families.contains(system.family) {
      let uses = Guide.uses.filter { $0.family == system.family }.map(\.reason)
      for sight in (system.cells + uses).compactMap(\.link) {
        count += 1
        expect(sight.text, on: sandbox)
      }
    }
    for idea in Guide.ideas {
      expect(idea.link.text, on: sandbox)
      expect("\\help \(idea.name)", on: sandbox)
    }
    for comparison in Guide.comparisons {
      for row in comparison.rows { expect(row.link.text, on: sandbox) }
      expect("\\guide \(comparison.name)", on: sandbox)
    }
    #expect(count > 45)
  }

  @Test func `a transcript's session applies inside a comparison`() {
    let sandbox = Self.sandbox()
    _ = sandbox.run(#"\compare default vs "appendfsync always""#)
    _ = sandbox.run(Input(address: .init(label: "kv/B"), text: "MULTI"))
    let other = sandbox.run(Input(address: .init(label: "kv/A"), text: "PING"))
    #expect(other.lines.joined().contains("PONG"), "\(other.lines)")
  }

  @Test func `every example query runs on all engines that support it`() throws {
    for intention in ExampleQuery.all {
      let sandbox = Self.sandbox()
      let answer = sandbox.run("\\vs \(intention.name)")
      #expect(!answer.hasFailed, "\(answer.lines)")
      for way in intention.variants {
        #expect(answer.lines.contains { $0.contains(way.family) }, "\(intention.name)")
      }
      // Statements and results are wrapped, never truncated, and cells are not separated by tabs.
      let text = answer.lines.dropFirst().joined().filter { $0 != " " }
      #expect(!text.contains("\\t") && !text.contains("…"), "\(answer.lines)")
      for way in intention.variants { #expect(text.contains(way.statement.filter { $0 != " " })) }
    }
    #expect(ExampleQuery.named("friends of friends")?.name == "friends")
  }

  @Test(arguments: [
    ("orders", ["examining 3 row versions", "3 keys and 3 documents", "3 entries", "read 3 rows"]),
    ("top", ["2 highest", "examining 2 row versions", "2 keys and 2 documents", "NodeIndexSeek"]),
  ])
  func `every side of a comparison has an index and reports its work`(name: String, work: [String])
    throws
  {
    let workbench = Self.sandbox().console.workbench
    let query = try #require(ExampleQuery.named(name))
    let sides = try Versus(query, families: workbench.families, budget: workbench.budget).sides
    #expect(sides.count == work.count)
    for (side, text) in zip(sides, work) { #expect(side.work.contains(text)) }
  }

  @Test(arguments: ["consume", "seek", "group reset-offsets"])
  func `help explains the values of a position`(command: String) {
    #expect(Self.sandbox().run("\\help stream \(command)").lines.joined().contains("PT5M"))
  }

  @Test func `every link in a lesson resolves`() throws {
    let sandbox = Self.sandbox()
    for lesson in TutorialTests.course.lessons {
      let text = String(decoding: try LessonFixture().open(lesson.path).readAll(), as: UTF8.self)
      for target in Self.pieces(of: text, between: "](", and: ")")
      where !target.contains(" ") && !target.hasPrefix("http") && !target.hasPrefix("../docs/") {
        #expect(Self.names.contains(target), "\(lesson.path): \(target)")
      }
      for command in Self.pieces(of: text, between: "`\\", and: "`")
      where command.hasPrefix("help ") || command.hasPrefix("learn ") {
        guard command.hasPrefix("help ") else {
          expect("\\" + command, on: sandbox)
          continue
        }
        let works = lesson.families.contains { !sandbox.run("\($0) \\\(command)").hasFailed }
        #expect(works, "\(lesson.path): \(command)")
      }
    }
  }

  @Test func `every glossary term links to its entry, its lesson and its view`() throws {
    let (sandbox, glossary) = (Self.sandbox(), LessonFixture.glossary)
    let topologies = [
      "cql cluster", "kv raft", "sql sharded", "sql replicas", "sql spanner", "doc multileader",
    ]
    let clusters = topologies.map { topology in
      let cluster = Self.sandbox()
      #expect(!cluster.run("\\topology \(topology)").hasFailed)
      return cluster
    }
    #expect(glossary.entries.count >= 150)
    for entry in glossary.entries {
      #expect(glossary.entry(for: entry.term)?.term == entry.term)
      #expect(entry.lesson.map(Self.lessons.contains) != false, "\(entry.term)")
      // A cluster's views exist only while it runs.
      guard let name = entry.view?.split(separator: " ").dropFirst().first else { continue }
      let stages = [sandbox] + clusters
      #expect(
        stages.contains { (try? $0.console.workbench.views.findTopic(String(name))) != nil },
        "\(name)")
    }
    for term in ["mvcc", "write skew", "Bloom filters", "checkpoint", "WAL", "quorum"] {
      #expect(sandbox.run("\\help \(term)").lines.contains { $0.contains("\\learn ") }, "\(term)")
    }
  }

  @Test func `each lesson links to the next one`() throws {
    let lessons = TutorialTests.course.lessons
    for (lesson, next) in zip(lessons, lessons.dropFirst()) {
      let text = String(decoding: try LessonFixture().open(lesson.path).readAll(), as: UTF8.self)
      let file = next.path.split(separator: "/").last ?? ""
      #expect(text.hasSuffix("Next: [\(next.title)](\(file))\n"), "\(lesson.path)")
    }
  }

  @Test func `every help topic has a page`() {
    let sandbox = Self.sandbox()
    for family in sandbox.console.workbench.families.map(\.name) {
      _ = sandbox.run(family)
      for topic in HelpSystem(sandbox.console.workbench, sandbox.console).topics {
        expect("\\help \(topic.name)", on: sandbox)
      }
    }
  }

  private func expect(_ command: String, on sandbox: LessonSandbox) {
    let words = command.split(separator: " ")
    if words[0] == "\\learn" {
      #expect(words.count == 1 || Self.lessons.contains(String(words[1])), "\(command)")
    } else if words[0] == "\\demo" {
      #expect(Demonstration.all.contains { $0.name == words[1] }, "\(command)")
    } else if words[0] == "\\topology" {
      #expect(!Self.sandbox().run(command).hasFailed, "\(command)")
    } else if words[0] == "\\view" {
      let topic = try? sandbox.console.workbench.views.findTopic(String(words[1]))
      #expect(topic != nil, "\(command)")
    } else {
      #expect(!sandbox.run(command).hasFailed, "\(command)")
    }
  }

  private static func pieces(of text: String, between start: String, and end: Character) -> [String]
  {
    text.split(separator: start).dropFirst().map { String($0.prefix { $0 != end }) }
  }
}

/// Tests that the sample data sets load in every engine.
@Suite struct SampleTests {
  @Test(
    arguments: ["sql", "kv", "cql", "doc", "cypher", "search", "stream", "queue"],
    ["shop", "social", "sensors", "chat"])
  func `a sample's suggested query returns rows, and loading can be undone`(
    family: String, sample: String
  ) {
    var lesson = Lesson(path: "")
    lesson.families = [family]
    let sandbox = LessonSandbox(for: lesson, with: LessonFixture().configuration)
    let first = sandbox.run("\\sample \(sample)")
    #expect(!first.hasFailed && first.lines.count > 1, "\(first.lines)")
    let question = first.lines.dropFirst().map(\.trimmed).joined(separator: " ")
    let answer = sandbox.run(question)
    #expect(!answer.hasFailed && answer.lines.count > 2, "\(question): \(answer.lines)")
    #expect(sandbox.run("\\sample \(sample)").hasFailed)
    #expect(!sandbox.run("\\undo").hasFailed)
    #expect(sandbox.run(question) != answer)
  }
}
