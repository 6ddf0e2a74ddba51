import EngineAPI
import Rendering
import Simulation
import Topologies
import Workbench

/// What a checker says of a side.
struct ComparisonVerdict: Equatable, Sendable {
  /// Statements that were not refused, and all statements.
  var answeredCount = 0
  var count = 0
  /// The first step whose answer one engine alone would not have given, from 1.
  var wrongStep: Int?

  var words: String { wrongStep.map { "FAIL at \($0)" } ?? "PASS" }
}

/// A copy of everything, in which some lines have run under a setting.
struct ComparedSide {
  struct Answer: Equatable {
    /// In a few words; empty for what was done to a cluster.
    var text: String
    var isRefused: Bool
  }

  /// So many statements that were refused may have happened all the same: each doubles the work.
  private static let openCountMax = 3

  let isCluster: Bool
  private(set) var answers: [Answer] = []
  private(set) var verdict = ComparisonVerdict()

  init(running lines: [String], under setting: String, of original: Console) throws(EngineError) {
    isCluster = Topology.words.contains(String(setting.prefix { $0 != " " }))
    let copy = try ComparedCopy(of: original)
    if let refusal = copy.set(isCluster ? "\\topology \(setting)" : setting) {
      throw .usage("'\(setting)' can't be set: \(refusal)")
    }
    answers = lines.map(copy.run)
    let statements = lines.indices.filter { !lines[$0].hasPrefix("\\") }
    verdict.count = statements.count
    verdict.answeredCount = statements.count { !answers[$0].isRefused }
    if isCluster { verdict.wrongStep = try wrongStep(among: statements, lines, original) }
  }

  /// Has one engine do what was answered. Of what was refused it is open whether it has happened.
  private func wrongStep(
    among statements: [Int], _ lines: [String], _ original: Console
  ) throws(EngineError) -> Int? {
    let open = statements.filter { answers[$0].isRefused }.suffix(Self.openCountMax)
    var latest: Int?
    for choice in 0..<1 << open.count {
      let happened = open.enumerated().filter { choice >> $0.offset & 1 == 1 }.map(\.element)
      let alone = try ComparedCopy(of: original)
      let wrong = statements.first { place in
        guard !answers[place].isRefused else {
          if happened.contains(place) { _ = alone.run(Self.withoutNode(lines[place])) }
          return false
        }
        return alone.run(Self.withoutNode(lines[place])).text != answers[place].text
      }
      guard let wrong else { return nil }
      latest = max(latest ?? 0, wrong + 1)
    }
    return latest
  }

  /// `kv@n2 GET a` is `kv GET a` where there is one node.
  private static func withoutNode(_ line: String) -> String {
    guard let end = line.firstIndex(of: " "), let mark = line[..<end].firstIndex(of: "@") else {
      return line
    }
    return String(line[..<mark] + line[end...])
  }
}

/// A copy of everything, driven by lines.
private struct ComparedCopy {
  private let console: Console
  private let buffer = TextBuffer()

  init(of original: Console) throws(EngineError) {
    console = try original.copied(output: buffer, errors: buffer)
    console.presentation = Presentation()
    console.errorRenderer = Renderer(Presentation())
  }

  /// - Returns: why it can't be set; nil if it is.
  func set(_ setting: String) -> String? {
    let status = console.runText(setting)
    let answer = buffer.take()
    return status == .ok ? nil : String(answer.prefix { $0 != "\n" })
  }

  /// What a line comes to, in a few words.
  func run(_ line: String) -> ComparedSide.Answer {
    let status = console.runText(line, keepsGoing: true)
    let answer = buffer.take().split(separator: "\n").map(String.init)
    // What is done to a cluster says enough by itself.
    if line.hasPrefix("\\"), status == .ok { return .init(text: "", isRefused: false) }
    return .init(
      text: answer.filter { !$0.hasPrefix("HINT") }.joined(separator: "; "),
      isRefused: status != .ok)
  }
}
