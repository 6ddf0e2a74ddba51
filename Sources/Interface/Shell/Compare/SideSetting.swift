import EngineAPI
import Topologies
import Workbench

/// What makes one side of a comparison different: parts separated by semicolons.
///
///     raft nodes=5                  a topology
///     serializable                  a name from the family's `ShellSupport.namedSettings`
///     CONFIG SET appendfsync no     a statement
///     default                       no change
struct SideSetting {
  /// A setting's statement, and whether it was expanded from a named setting.
  struct Statement {
    var text: String
    var isNamed: Bool
  }

  private(set) var topology: String?
  private(set) var statements: [Statement] = []

  init(_ text: String, for family: Family) throws(EngineError) {
    let named = family.shellSupport.namedSettings
    for part in Self.parts(of: text) where part != "default" {
      let words = part.split(whereSeparator: \.isWhitespace).map(String.init)
      // `quorum` is a topology, and `QUORUM` a consistency level.
      if Topology.words.contains(words[0]) {
        guard topology == nil else { throw .usage("'\(text)' names two topologies") }
        topology = part
      } else if let statement = named[words.joined(separator: " ").lowercased()] {
        statements.append(Statement(text: statement, isNamed: true))
      } else if words.count == 2, let pattern = named[words[0].lowercased() + " *"] {
        let statement = pattern.split(separator: "*").joined(separator: words[1])
        statements.append(Statement(text: statement, isNamed: true))
      } else {
        statements.append(Statement(text: part, isNamed: false))
      }
    }
  }

  private static func parts(of text: String) -> [String] {
    var (parts, quote) = ([""], Character?.none)
    for character in text {
      if character == ";", quote == nil {
        parts.append("")
        continue
      }
      if "'\"".contains(character), quote == nil || quote == character {
        quote = quote == nil ? character : nil
      }
      parts[parts.count - 1].append(character)
    }
    return parts.map(\.trimmed).filter { !$0.allSatisfy(\.isWhitespace) }
  }
}
