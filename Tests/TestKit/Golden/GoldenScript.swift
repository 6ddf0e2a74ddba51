import Foundation
import Testing

/// A golden test file: blocks of commands and their expected output.
///
///     # The last write wins.          ← comment lines
///     set a 1                         ← command lines, run one by one
///     set a 2
///     ---
///     OK                              ← their combined output
///     OK
///                                     ← an empty line ends a block
///     get a
///     ---
///     "2"
///
/// Output that contains an empty line is enclosed in double separators:
///
///     help set
///     ---
///     ---
///     SET key value
///
///     Sets a value.
///     ---
///     ---
///
/// The script does not interpret commands. By convention, the closure that runs a line understands
/// `<tag>: command` (run in a named session), `!command` (expect an error, whose text is the
/// output, and fail on success) and `\` commands. It returns uncolored terminal output without the
/// trailing newline. A command continues on the next line if its line ends with ` \`.
///
/// `UPDATE_GOLDEN=1 swift test` rewrites the expected output in place; review the file's diff
/// afterward. A truncated result, or a comment among the commands, fails the script: see ``flaws``.
public struct GoldenScript: CustomTestStringConvertible, Sendable {
  /// A group of commands and their expected output.
  public struct Block: Equatable, Sendable {
    /// Comments and empty lines before the commands, verbatim.
    public var preface: [String]
    /// The command lines, verbatim. A continued command spans several of them.
    public var commandLines: [String]
    public var output: [String]

    /// The commands, with continued lines joined.
    var commands: [String] {
      var commands: [String] = []
      var start = ""
      for line in commandLines {
        if line.hasSuffix(" \\") {
          start += line.dropLast(2) + "\n"
        } else {
          commands.append(start + line)
          start = ""
        }
      }
      return commands
    }
  }

  public var path: String
  public var blocks: [Block]
  /// Comments and empty lines after the last block.
  public var epilogue: [String]

  /// The script's file name, which names the test case.
  public var testDescription: String { URL(filePath: path).lastPathComponent }

  /// Reads a script from a file.
  public init(path: String) throws {
    self.init(try String(contentsOfFile: path, encoding: .utf8), path: path)
  }

  /// Returns all scripts in a folder and its subfolders, sorted by path, for use as test arguments.
  ///
  ///     @Test(arguments: try GoldenScript.all()) func `scripts`(script: GoldenScript) throws
  ///
  /// - Parameters:
  ///   - folder: relative to the calling test file's folder.
  ///   - file: the calling file.
  /// - Throws: if a script cannot be read or there are none, since a test of no scripts always
  ///   passes.
  public static func all(
    in folder: String = "Scripts", file: String = #filePath
  ) throws -> [GoldenScript] {
    let root = URL(filePath: file).deletingLastPathComponent().appending(path: folder)
    let paths = FileManager.default.enumerator(at: root, includingPropertiesForKeys: nil)?
      .compactMap { ($0 as? URL)?.path }.filter { $0.hasSuffix(".golden") }.sorted()
    guard let paths, !paths.isEmpty else { throw NoScripts(folder: root.path) }
    let chosen = ProcessInfo.processInfo.environment["GOLDEN"] ?? ".golden"
    return try paths.filter { $0.dropFirst(root.path.count).contains(chosen) }
      .map { try GoldenScript(path: $0) }
  }

  /// The error for a folder that contains no scripts.
  public struct NoScripts: Error {
    public var folder: String
  }

  /// Runs every command in order and compares the output, or rewrites the file if `UPDATE_GOLDEN`
  /// is set.
  /// - Parameter run: runs one command and returns its output, with lines separated by newlines.
  public func check(
    sourceLocation: SourceLocation = #_sourceLocation, _ run: (String) throws -> String
  ) rethrows {
    try check(sourceLocation: sourceLocation, beforeBlock: {}, run)
  }

  /// Like ``check(sourceLocation:_:)``, for scripts whose blocks each start from a fresh state.
  /// - Parameter beforeBlock: called before each block.
  public func check(
    sourceLocation: SourceLocation = #_sourceLocation, beforeBlock: () throws -> Void,
    _ run: (String) throws -> String
  ) rethrows {
    var actual = self
    for index in blocks.indices {
      try beforeBlock()
      actual.blocks[index].output = try output(of: blocks[index], run)
    }
    for flaw in actual.flaws {
      Issue.record("\(testDescription): \(flaw)", sourceLocation: sourceLocation)
    }
    if actual.blocks == blocks { return }
    if ProcessInfo.processInfo.environment["UPDATE_GOLDEN"] != nil {
      actual.rewrite(sourceLocation: sourceLocation)
      return
    }
    let diff = LineDiff.text(from: lines, to: actual.lines)
    Issue.record(
      Comment(rawValue: "\(testDescription) answers differently (- expected, + now)\n\(diff)"),
      sourceLocation: sourceLocation)
  }

  private func output(of block: Block, _ run: (String) throws -> String) rethrows -> [String] {
    var output: [String] = []
    for command in block.commands {
      let text = try run(command)
      if !text.isEmpty { output += GoldenScript.lines(of: text) }
    }
    return output.map { String($0.reversed().drop { $0 == " " }.reversed()) }
  }

  private func rewrite(sourceLocation: SourceLocation) {
    do {
      try text.write(toFile: path, atomically: true, encoding: .utf8)
    } catch {
      Issue.record("cannot rewrite \(path): \(error)", sourceLocation: sourceLocation)
    }
  }

  /// Splits text into lines. A trailing newline does not start a new line.
  static func lines(of text: String) -> [String] {
    var lines = text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
    if lines.last == "" { lines.removeLast() }
    return lines
  }
}
