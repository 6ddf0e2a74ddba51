import EngineAPI

/// An index of the entities with a label or type by their property values. Entities that lack an
/// indexed property are not included.
struct PropertyIndex {
  /// The longest string in a range index of Neo4j.
  static let keySizeBytesMax = 8164

  var definition: IndexDefinition
  /// The token ID of the label or type. Names without an ID are interned.
  var label: UInt32
  var keys: [UInt32]
  /// The hash table for equality lookups.
  var entries = HashedEntries()
  /// Whether all values so far are integers, in which case a hash match needs no recheck.
  private(set) var hasOnlyIntegers = true
  /// Serves `<`, `>` and STARTS WITH. Built on first use.
  var ordered: OrderedEntries?
  /// The number of queries that could have used `ordered` before it was built; see ``OrderedScan``.
  var unorderedScanCount = 0
  /// Serves `db.index.fulltext.queryNodes`. Built on first use.
  var invertedIndex: FullTextIndex?

  /// Whether this kind of index looks up entities by whole property values.
  var holdsValues: Bool { [.range, .text, .point].contains(definition.kind) }

  /// The hash of an entity's index key; nil if it lacks an indexed property.
  func hash(of properties: PropertyList) -> UInt64? {
    if keys.count == 1 { return properties.find(keys[0])?.pointee.hash }
    var hash: UInt64 = 0
    for key in keys {
      guard let value = properties.find(key) else { return nil }
      hash = StableHash.hash(value.pointee.hash, seed: hash)
    }
    return hash
  }

  func orderedKey(of properties: PropertyList) -> [UInt8]? {
    var bytes: [UInt8] = []
    for key in keys {
      guard let value = properties.find(key) else { return nil }
      value.pointee.value.appendKey(to: &bytes)
    }
    return bytes
  }

  fileprivate mutating func insert(_ number: UInt32, _ properties: PropertyList) {
    if definition.kind == .fulltext { invertedIndex?.insert(number, properties, keys) }
    guard holdsValues, let hash = hash(of: properties) else { return }
    entries.insert(hash, number)
    if hasOnlyIntegers, keys.count != 1 || properties.find(keys[0])?.pointee.kind != .integer {
      hasOnlyIntegers = false
    }
    if ordered != nil, let key = orderedKey(of: properties) { ordered?.insert(key, number) }
  }

  fileprivate mutating func remove(_ number: UInt32, _ properties: PropertyList) {
    if definition.kind == .fulltext { invertedIndex?.remove(number, properties, keys) }
    guard holdsValues, let hash = hash(of: properties) else { return }
    entries.remove(hash, number)
    if ordered != nil, let key = orderedKey(of: properties) { ordered?.remove(key, number) }
  }
}

extension GraphStore {
  /// Creates an index and populates it from the existing entities.
  func add(_ definition: IndexDefinition) {
    schemaVersion += 1
    let numbers = definition.labels.map {
      definition.isForRelationships ? types.intern($0) : labelNumber($0)
    }
    var index = PropertyIndex(
      definition: definition, label: numbers.first ?? 0,
      keys: definition.keys.map { keys.intern($0) })
    if index.holdsValues {
      forEachEntity(of: index) { number, properties in index.insert(number, properties) }
    }
    indexes.append(index)
  }

  private func labelNumber(_ name: String) -> UInt32 {
    _ = labelSet([name])
    return labels.intern(name)
  }

  /// Visits every entity that the index covers, in ID order.
  func forEachEntity(of index: PropertyIndex, _ body: (UInt32, PropertyList) -> Void) {
    if index.definition.isForRelationships {
      for number in relationshipNumbers where index.covers(type: relationships[number].type, self) {
        body(UInt32(number), relationshipProperties[number])
      }
    } else if index.definition.labels.count == 1 {
      for node in scans[Int(index.label)] {
        body(node, nodeProperties[Int(node)])
      }
    } else {
      for number in nodeNumbers {
        if index.covers(labels: labelSets[Int(labelSetOfNode[number])], self) {
          body(UInt32(number), nodeProperties[number])
        }
      }
    }
  }

  func addToIndexes(_ node: UInt32, _ labels: [UInt32]) {
    for position in indexes.indices where indexes[position].covers(labels: labels, self) {
      indexes[position].insert(node, nodeProperties[Int(node)])
    }
  }

  func removeFromIndexes(_ node: UInt32, _ labels: [UInt32]) {
    for position in indexes.indices where indexes[position].covers(labels: labels, self) {
      indexes[position].remove(node, nodeProperties[Int(node)])
    }
  }

  /// Updates only the indexes whose values have changed.
  func updateIndexes(_ node: UInt32, _ labels: [UInt32], from old: PropertyList) {
    let new = nodeProperties[Int(node)]
    for position in indexes.indices where indexes[position].covers(labels: labels, self) {
      let isUnchanged = indexes[position].keys.allSatisfy { key in
        (old.find(key)?.pointee ?? .null).isSame(as: new.find(key)?.pointee ?? .null)
      }
      if isUnchanged { continue }
      indexes[position].remove(node, old)
      indexes[position].insert(node, new)
    }
  }

  func addToIndexes(_ id: RelationshipID) {
    guard !indexes.isEmpty else { return }
    let index = Int(id.number)
    for position in indexes.indices
    where indexes[position].covers(type: relationships[index].type, self) {
      indexes[position].insert(id.number, relationshipProperties[index])
    }
  }

  func removeFromIndexes(_ id: RelationshipID) {
    guard !indexes.isEmpty else { return }
    let index = Int(id.number)
    for position in indexes.indices
    where indexes[position].covers(type: relationships[index].type, self) {
      indexes[position].remove(id.number, relationshipProperties[index])
    }
  }

  /// The position of the range index on a single property of a label, if there is one.
  func index(onLabel label: String, key: String, isForRelationships: Bool = false) -> Int? {
    indexes.firstIndex {
      $0.definition.isForRelationships == isForRelationships
        && $0.definition.labels.areSameNames(as: [label])
        && $0.definition.keys.areSameNames(as: [key]) && $0.definition.kind == .range
    }
  }

  /// The entries of an index in value order, built on first use.
  func orderedEntries(of position: Int) -> OrderedEntries {
    if let known = indexes[position].ordered { return known }
    var found: [(key: [UInt8], number: UInt32)] = []
    forEachEntity(of: indexes[position]) { number, properties in
      if let key = indexes[position].orderedKey(of: properties) { found.append((key, number)) }
    }
    found.sort {
      $0.key == $1.key ? $0.number < $1.number : $0.key.lexicographicallyPrecedes($1.key)
    }
    var entries = OrderedEntries()
    for (key, number) in found { entries.insert(key, number) }
    indexes[position].ordered = entries
    return entries
  }
}

extension PropertyIndex {
  /// Whether the index covers a node with these labels. Only a full-text index can have several.
  @inline(__always)
  func covers(labels: [UInt32], _ store: GraphStore) -> Bool {
    if definition.isForRelationships { return false }
    if labels.contains(label) { return true }
    return definition.labels.count > 1
      && definition.labels.contains { store.labels.number(of: $0).map(labels.contains) == true }
  }

  @inline(__always)
  func covers(type: UInt32, _ store: GraphStore) -> Bool {
    guard definition.isForRelationships else { return false }
    return label == type
      || definition.labels.count > 1 && definition.labels.containsName(store.types[type])
  }
}
