import EngineAPI

/// The templates of one kind, sorted by the literal prefixes of their index patterns.
///
/// A pattern can match a name, or overlap another pattern, only if one of the two prefixes starts
/// with the other. The caller applies the exact test to these candidates.
struct TemplateTable {
  private var entries: [(prefix: String, template: String)] = []

  /// - Parameters:
  ///   - old: the template's earlier body, if it had one.
  ///   - new: null for a template that is deleted.
  mutating func update(_ template: String, from old: JSON?, to new: JSON) {
    for prefix in Self.prefixes(of: old ?? .null) {
      entries.remove(at: entries.partitionPoint { $0 < (prefix, template) })
    }
    for prefix in Self.prefixes(of: new) {
      entries.insert((prefix, template), at: entries.partitionPoint { $0 < (prefix, template) })
    }
  }

  /// The names of the templates that may match an index name or a pattern.
  func candidates(for pattern: String) -> Set<String> {
    guard !entries.isEmpty else { return [] }
    let own = Self.prefix(of: pattern)
    var names = Set(entries(from: own).prefix { $0.prefix.hasPrefix(own) }.map(\.template))
    for length in 0..<own.utf8.count {
      let shorter = String(own.prefix(length))
      names.formUnion(entries(from: shorter).prefix { $0.prefix == shorter }.map(\.template))
    }
    return names
  }

  private func entries(from prefix: String) -> ArraySlice<(prefix: String, template: String)> {
    entries[entries.partitionPoint { $0.prefix < prefix }...]
  }

  private static func prefixes(of template: JSON) -> [String] {
    (template["index_patterns"]?.names ?? []).map(prefix)
  }

  /// The printable ASCII characters before the first wildcard.
  private static func prefix(of pattern: String) -> String {
    let bytes = pattern.utf8.prefix { (0x20..<0x7F).contains($0) && $0 != UInt8(ascii: "*") }
    return String(decoding: bytes, as: UTF8.self)
  }
}
