import EngineAPI

/// The entities of a label or type by the values of some properties. Those that lack one of them
/// are not in it.
struct PropertyIndex {
  var definition: IndexDefinition
  /// In the names' tables; what has no number yet gets one.
  var label: UInt32
  var keys: [UInt32]
  /// Answers `=`.
  var entries = HashedEntries()
  /// All values so far are integers: then what has the hash of one has that very value.
  private(set) var hasOnlyIntegers = true
  /// Answers `<`, `>` and STARTS WITH; made when it is first asked for.
  var ordered: OrderedEntries?
  /// How many queries could have used `ordered` before it was made; see ``OrderedScan``.
  var unorderedScanCount = 0
  /// Answers `db.index.fulltext.queryNodes`; made when it is first asked for.
  var words: FullTextIndex?

  /// Whether it finds entities by whole values.
  var holdsValues: Bool { [.range, .text, .point].contains(definition.kind) }

  /// The hash of what an entity is found by; nil if it lacks a property.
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
    if definition.kind == .fulltext { words?.insert(number, properties, keys) }
    guard holdsValues, let hash = hash(of: properties) else { return }
    entries.insert(hash, number)
    if hasOnlyIntegers, keys.count != 1 || properties.find(keys[0])?.pointee.kind != .integer {
      hasOnlyIntegers = false
    }
    if ordered != nil, let key = orderedKey(of: properties) { ordered?.insert(key, number) }
  }

  fileprivate mutating func remove(_ number: UInt32, _ properties: PropertyList) {
    if definition.kind == .fulltext { words?.remove(number, properties, keys) }
    guard holdsValues, let hash = hash(of: properties) else { return }
    entries.remove(hash, number)
    if ordered != nil, let key = orderedKey(of: properties) { ordered?.remove(key, number) }
  }
}

extension GraphStore {
  /// Adds an index over what is there.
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

  /// All that an index is about, in the order of their numbers.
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
    for place in indexes.indices where indexes[place].covers(labels: labels, self) {
      indexes[place].insert(node, nodeProperties[Int(node)])
    }
  }

  func removeFromIndexes(_ node: UInt32, _ labels: [UInt32]) {
    for place in indexes.indices where indexes[place].covers(labels: labels, self) {
      indexes[place].remove(node, nodeProperties[Int(node)])
    }
  }

  /// Updates only the indexes whose values have changed.
  func updateIndexes(_ node: UInt32, _ labels: [UInt32], from old: PropertyList) {
    let new = nodeProperties[Int(node)]
    for place in indexes.indices where indexes[place].covers(labels: labels, self) {
      let isUnchanged = indexes[place].keys.allSatisfy { key in
        (old.find(key)?.pointee ?? .null).isSame(as: new.find(key)?.pointee ?? .null)
      }
      if isUnchanged { continue }
      indexes[place].remove(node, old)
      indexes[place].insert(node, new)
    }
  }

  func addToIndexes(_ id: RelationshipID) {
    guard !indexes.isEmpty else { return }
    let index = Int(id.number)
    for place in indexes.indices
    where indexes[place].covers(type: relationships[index].type, self) {
      indexes[place].insert(id.number, relationshipProperties[index])
    }
  }

  func removeFromIndexes(_ id: RelationshipID) {
    guard !indexes.isEmpty else { return }
    let index = Int(id.number)
    for place in indexes.indices
    where indexes[place].covers(type: relationships[index].type, self) {
      indexes[place].remove(id.number, relationshipProperties[index])
    }
  }

  /// The index on one property of a label, if there is one that keeps values in order.
  func index(onLabel label: String, key: String, isForRelationships: Bool = false) -> Int? {
    indexes.firstIndex {
      $0.definition.isForRelationships == isForRelationships && $0.definition.labels == [label]
        && $0.definition.keys == [key] && $0.definition.kind == .range
    }
  }

  /// The entries of an index by the order of their values.
  func orderedEntries(of place: Int) -> OrderedEntries {
    if let known = indexes[place].ordered { return known }
    var found: [(key: [UInt8], number: UInt32)] = []
    forEachEntity(of: indexes[place]) { number, properties in
      if let key = indexes[place].orderedKey(of: properties) { found.append((key, number)) }
    }
    found.sort {
      $0.key == $1.key ? $0.number < $1.number : $0.key.lexicographicallyPrecedes($1.key)
    }
    var entries = OrderedEntries()
    for (key, number) in found { entries.insert(key, number) }
    indexes[place].ordered = entries
    return entries
  }
}

extension PropertyIndex {
  /// Only a full-text index has several labels or types.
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
      || definition.labels.count > 1 && definition.labels.contains(store.types[type])
  }
}
