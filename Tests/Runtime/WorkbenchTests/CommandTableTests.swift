import EngineAPI
import Foundation
import KeyValueFamily
import ServerKit
import TestKit
import Testing

@testable import Shell

/// What each command does in each mode, as a user observes it. The table is in `CommandTable.txt`.
///
/// To add a command, add a row that has only the command, and run with `UPDATE_GOLDEN=1`.
struct CommandTableTests {
  private static let file = URL(filePath: #filePath).deletingLastPathComponent()
    .appending(path: "CommandTable.txt")
  private static let heading = ["command", "recorded", "undone", "comparison", "race", "server"]
  private static let widths = [34, 10, 8, 12, 9, 0]

  private static func commands() throws -> [String] {
    let rows = try String(contentsOf: file, encoding: .utf8).split(separator: "\n").dropFirst()
    return rows.map { String($0.prefix(widths[0])).trimmed }
  }

  @Test func `every command has a row`() throws {
    let names = try Self.commands().map { String($0.dropFirst().prefix { $0 != " " }) }
    #expect(Set(names).symmetricDifference(MetaCommand.names).sorted() == [])
  }

  @Test func `each command behaves as its row says`() throws {
    let commands = try Self.commands()
    nonisolated(unsafe) var rows = [Self.heading]
    Fuzzing.onLargeStack {
      rows += commands.map { [$0] + alone($0) + [compared($0), raced($0), atServer($0)] }
    }
    let lines = rows.map { row in
      zip(row, Self.widths).map { $0 + String(repeating: " ", count: max(0, $1 - $0.count)) }
        .joined()
    }
    if ProcessInfo.processInfo.environment["UPDATE_GOLDEN"] != nil {
      try Data((lines.joined(separator: "\n") + "\n").utf8).write(to: Self.file)
    }
    let expected = try String(contentsOf: Self.file, encoding: .utf8).split(separator: "\n")
    for (line, row) in zip(lines, expected) { #expect(line == row) }
  }

  /// A prompt with two steps, and some files.
  private func prompt(after lines: String...) -> ConnectedPrompt {
    let prompt = ConnectedPrompt([keyValueFamily])
    prompt.console.sittingLog.keepLines()
    let files = ["(write) a.redis SET file 1", "(write) a.csv id,name", "(write) a.csv 1,bolt"]
    for line in files + lines + ["SET a 1", "SET b 2"] { _ = prompt.reply(line) }
    return prompt
  }

  /// Whether a recording has the command, and whether `\undo` reverts it instead of a statement.
  private func alone(_ command: String) -> [String] {
    let isFault =
      MetaCommand.named(String(command.dropFirst().prefix { $0 != " " }))?.group == .faults
    let prompt = isFault ? prompt(after: "\\topology raft") : prompt()
    let hasFailed = prompt.console.runText(command) != .ok
    for line in ["\\unrestrict key", "\\race off", "\\record off"] where !hasFailed {
      prompt.console.isQuitting = false
      _ = prompt.reply(line)
    }
    _ = prompt.reply("\\record all out")
    let isRecorded = prompt.reply("(read) out").split(separator: "\n").contains {
      $0.hasSuffix(command)
    }
    let undone = prompt.reply("\\undo")
    let isUndone =
      undone.hasPrefix("undone") && !["SET a", "SET b"].contains(where: undone.contains)
    return [isRecorded ? "yes" : hasFailed ? "failed" : "no", isUndone ? "yes" : "no"]
  }

  private func compared(_ command: String) -> String {
    let isFault =
      MetaCommand.named(String(command.dropFirst().prefix { $0 != " " }))?.group == .faults
    let prompt = prompt(after: isFault ? "\\compare raft vs raft" : "\\compare default vs default")
    let reply = prompt.reply(command)
    if reply.contains("during a comparison") { return "refused" }
    if reply.contains("ERROR") { return "failed" }
    guard let comparison = prompt.console.comparison else { return "ends" }
    return comparison.nextStepNumber > 3 ? "step" : comparison.nextStepNumber < 3 ? "back" : "yes"
  }

  private func raced(_ command: String) -> String {
    prompt(after: "\\race").reply(command).contains("not available in a race") ? "refused" : "yes"
  }

  private func atServer(_ command: String) -> String {
    let reply = prompt(after: "\\connect redis://localhost").reply(command)
    return reply.contains("is connected to") && reply.contains("ERROR")
      ? "refused" : reply.contains("ERROR") ? "failed" : "yes"
  }
}
