import EngineAPI

/// The indices that have each alias.
struct AliasTable {
  /// The indices that have each alias, sorted by name.
  private var owners: [String: [SearchIndex]] = [:]
  /// The indices that have each alias with `is_write_index: true`.
  private var writers: [String: [SearchIndex]] = [:]

  func owners(of alias: String) -> [SearchIndex] { owners[alias] ?? [] }

  func writers(of alias: String) -> [SearchIndex] { writers[alias] ?? [] }

  mutating func update(_ index: SearchIndex, from old: [String: JSON], to new: [String: JSON]) {
    for name in old.keys where new[name] == nil {
      Self.set(index, isListed: false, in: &owners[name])
      Self.set(index, isListed: false, in: &writers[name])
    }
    for (name, description) in new where old[name] != description {
      Self.set(index, isListed: true, in: &owners[name])
      Self.set(index, isListed: description["is_write_index"]?.bool == true, in: &writers[name])
    }
  }

  private static func set(_ index: SearchIndex, isListed: Bool, in list: inout [SearchIndex]?) {
    var indices = list ?? []
    list = nil
    let position = indices.partitionPoint { $0.name < index.name }
    let wasListed = position < indices.count && indices[position] === index
    if isListed, !wasListed { indices.insert(index, at: position) }
    if wasListed, !isListed { indices.remove(at: position) }
    if !indices.isEmpty { list = indices }
  }
}
