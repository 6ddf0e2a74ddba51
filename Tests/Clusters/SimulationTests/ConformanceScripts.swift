import Foundation

/// Test scripts from other projects, read from `CONFORMANCE` or else `../shared/conformance`. Their
/// tests are skipped if they are absent.
enum ConformanceScripts {
  static let folder: String = {
    let package = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "../../..")
    let given = ProcessInfo.processInfo.environment["CONFORMANCE"]
    let root = given ?? package.appending(path: "../shared/conformance").standardizedFileURL.path
    return root + "/cases/distributed"
  }()

  static var isAvailable: Bool { FileManager.default.fileExists(atPath: folder) }

  /// - Throws: if the folder is missing or empty, because a test of no scripts always passes.
  static func names(in path: String) throws -> [String] {
    let names = try FileManager.default.contentsOfDirectory(atPath: "\(folder)/\(path)")
    guard !names.isEmpty else { throw CocoaError(.fileNoSuchFile) }
    return names.sorted()
  }

  /// A group of commands and their expected output.
  struct Block {
    var commands: [String]
    var output: [String]
  }

  /// - Parameter separator: the line between the commands and their output. An empty line ends the
  ///   output.
  static func blocks(of path: String, separator: String) throws -> [Block] {
    let text = try String(contentsOfFile: "\(folder)/\(path)", encoding: .utf8)
    var blocks: [Block] = []
    var commands: [String] = []
    var output: [String]?
    for line in text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init) {
      if output != nil {
        if line.isEmpty {
          blocks.append(Block(commands: commands, output: output ?? []))
          (commands, output) = ([], nil)
        } else {
          output?.append(line)
        }
      } else if line == separator {
        output = []
      } else if !line.isEmpty, !line.hasPrefix("#") {
        commands.append(line)
      }
    }
    if let output { blocks.append(Block(commands: commands, output: output)) }
    return blocks
  }

  /// Splits a command such as `name a b key=(1,2)` into positional words and keyed values.
  static func parse(_ command: String) -> (words: [String], values: [String: String]) {
    var words: [String] = []
    var values: [String: String] = [:]
    // Spaces inside parentheses or quotes are part of the value.
    var text = ""
    var depth = 0
    for character in command {
      if character == "'" {
        depth = depth == 0 ? 1 : 0
        continue
      }
      if character == "(" { depth += 1 }
      if character == ")" { depth -= 1 }
      if character == " ", depth > 0 { continue }
      text.append(character)
    }
    for part in text.split(separator: " ") {
      let pair = part.split(separator: "=", maxSplits: 1)
      if pair.count == 2 {
        values[String(pair[0])] = String(pair[1])
      } else {
        words.append(String(part))
      }
    }
    return (words, values)
  }

  /// Splits a list such as `(1,2,_)` into its elements.
  static func list(_ text: String?) -> [String] {
    (text ?? "").trimmingCharacters(in: CharacterSet(charactersIn: "()")).split(separator: ",")
      .map(String.init)
  }
}
