import Foundation

/// Scripts of other projects, which lie beside this one where they do at all: what is not there is
/// not tested.
enum ConformanceScripts {
  static let folder =
    ProcessInfo.processInfo.environment["CONFORMANCE_CASES"]
    ?? URL(filePath: #filePath).deletingLastPathComponent()
    .appending(path: "../../../../shared/conformance/cases/distributed").standardizedFileURL.path()

  static var areThere: Bool { FileManager.default.fileExists(atPath: folder) }

  static func names(in path: String) -> [String] {
    ((try? FileManager.default.contentsOfDirectory(atPath: "\(folder)/\(path)")) ?? []).sorted()
  }

  /// Commands and what they print.
  struct Block {
    var commands: [String]
    var output: [String]
  }

  /// - Parameter separator: between commands and output; an empty line ends the output.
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

  /// `name a b key=(1,2)`: words, and values of `key=`.
  static func parse(_ command: String) -> (words: [String], values: [String: String]) {
    var words: [String] = []
    var values: [String: String] = [:]
    // Blanks in brackets and in quotes belong to the value.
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

  /// `(1,2,_)` as its elements.
  static func list(_ text: String?) -> [String] {
    (text ?? "").trimmingCharacters(in: CharacterSet(charactersIn: "()")).split(separator: ",")
      .map(String.init)
  }
}
