/// Properties of a WHERE clause, and index selection.
extension Restrictions {
  var hasClusteringRestrictions: Bool { !clustering.isEmpty }

  /// Whether a regular (non-static, non-key) column is restricted.
  var hasRegularRestrictions: Bool {
    values.slots.contains { !table.columns[$0].isStatic }
  }

  /// Whether a key column is restricted to a single value.
  func isRestrictedByEqual(_ slot: Int) -> Bool {
    let restriction = slot < table.partitionCount ? partition[slot] : clustering[slot]
    guard let restriction else { return false }
    switch restriction.kind {
    case .equal: return true
    case .oneOf(let rows): return rows.count == 1
    default: return false
    }
  }

  var partitionIsOneOf: Bool { partition.all.contains(where: \.isOneOf) }

  func hasIndex(_ set: RestrictionSet) -> Bool {
    set.all.contains { index(for: $0) != nil }
  }

  /// The index that supports a restriction. A storage-attached index is preferred.
  func index(for restriction: Restriction) -> IndexSchema? {
    guard kind.usesIndexes else { return nil }
    let usable = table.indexes.filter { Self.supports($0, restriction, table) }
    return usable.first { $0.storageAttached != nil } ?? usable.first
  }

  private static func supports(
    _ index: IndexSchema, _ restriction: Restriction, _ table: TableSchema
  ) -> Bool {
    guard let slot = table.slot(of: index.columnName), restriction.slots.contains(slot) else {
      return false
    }
    let type = table.columns[slot].type
    if index.storageAttached != nil, type.isVector { return false }
    switch (restriction.kind, index.target) {
    case (.slice, .simple):
      return index.storageAttached != nil && !restriction.isTuple
        && StorageAttachedIndex.supportsRanges(of: type)
    case (.equal, .simple), (.equal, .full): return true
    case (.contains(let all), .values): return !all.values.isEmpty
    case (.contains(let all), .keys): return !all.keys.isEmpty
    case (.contains(let all), .entries): return !all.entries.isEmpty
    default: return false
    }
  }

  /// The index used to find rows, and its restriction. A range restriction is the last choice.
  var chosenIndex: (index: IndexSchema, restriction: Restriction)? {
    let all = values.all + clustering.all + partition.all
    for restriction in all.filter({ !$0.isSlice }) + all.filter(\.isSlice) {
      if let index = index(for: restriction) { return (index, restriction) }
    }
    return nil
  }

  /// The restrictions that each row is checked against.
  var filtered: [Restriction] {
    (filtersPartition ? partition.all : []) + (filtersClustering ? clustering.all : [])
      + (filtersValues ? values.all : [])
  }

  /// Whether storage-attached indexes support every part of a restriction. Any number of such
  /// restrictions can be combined without ALLOW FILTERING.
  func isStorageAttached(_ restriction: Restriction) -> Bool {
    let indexes = table.indexes.filter {
      $0.storageAttached != nil && Self.supports($0, restriction, table)
    }
    guard case .contains(let all) = restriction.kind else {
      return indexes.count == restriction.slots.count
    }
    return indexes.count == [all.values.count, all.keys.count, all.entries.count].count { $0 > 0 }
  }
}
