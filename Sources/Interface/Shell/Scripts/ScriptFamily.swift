import Compression
import EngineAPI
import Workbench

/// Picks the family for a script from its file extension.
///
/// The current family is kept if it is connected to a real server, if the extension is common for
/// it too, or if the script is written for several families and counts on the current one.
struct ScriptFamily {
  /// The number of leading script lines that are examined.
  private static let lineCountMax = 200
  private static let commentMarks = ["--", "#", "//", "/*"]

  private let workbench: Workbench

  init(_ workbench: Workbench) { self.workbench = workbench }

  /// - Parameter head: reads the beginning of the script.
  /// - Returns: the family to switch to; nil to stay.
  func index(for path: String, head: () -> ArraySlice<UInt8>) -> Int? {
    let path = Codec.uncompressedName(path)
    guard let current = workbench.current.family,
      let index = workbench.families.index(forScript: path), index != workbench.current.familyIndex,
      workbench.servers.chosen(of: workbench.current.familyIndex) == nil,
      !current.names.sharedFileExtensions.contains(Family.fileExtension(of: path))
    else { return nil }
    return selectsOwnFamilies(head(), current: current, implied: workbench.families[index])
      ? nil : index
  }

  /// Whether a script names families, and its other statements are not the implied family's.
  private func selectsOwnFamilies(_ head: ArraySlice<UInt8>, current: Family, implied: Family)
    -> Bool
  {
    var unprefixed: [String] = []
    var (hasRoute, startsWithRoute) = (false, false)
    for line in head.split(separator: 0x0A, maxSplits: Self.lineCountMax) {
      let bytes = Array(line.drop(while: Whitespace.contains).prefix { $0 != 0x0A && $0 != 0x0D })
      let text = String(decoding: bytes, as: UTF8.self)
      if text.isEmpty || text.hasPrefix("\\") { continue }
      if Self.commentMarks.contains(where: text.hasPrefix) { continue }
      // An indented line continues a statement: `  doc jsonb,` is a column.
      let isFirst = !hasRoute && unprefixed.isEmpty
      guard isFirst || line.first == bytes.first else { continue }
      guard let route = workbench.route(bytes.span, in: bytes.indices) else {
        unprefixed.append(text)
        continue
      }
      hasRoute = true
      startsWithRoute = startsWithRoute || isFirst
      if route.bodyStart == bytes.count { break }
    }
    guard hasRoute else { return false }
    for line in unprefixed {
      let word = line.prefix { !$0.isWhitespace && $0 != ";" }.lowercased()
      let isImplied = implied.hasStatement(startingWith: word)
      // kv and sql both have SET and SELECT, but only sql ends them with a semicolon.
      if current.hasStatement(startingWith: word) { return !(isImplied && line.hasSuffix(";")) }
      if isImplied { return false }
    }
    return startsWithRoute
  }
}
