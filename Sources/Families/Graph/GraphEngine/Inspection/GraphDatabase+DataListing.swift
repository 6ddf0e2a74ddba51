import EngineAPI

extension GraphDatabase: DataListing {
  var dataEntries: [DataEntry] {
    let limit: String = "LIMIT \(DataEntry.rowCountMax);"
    var counts = [Int](repeating: 0, count: store.labels.names.count)
    for (labels, count) in zip(store.labelSets, store.countOfLabelSet) {
      for label in labels { counts[Int(label)] += count }
    }
    var entries: [DataEntry] = [
      DataEntry(
        "(all nodes)", count: store.nodeCount, contents: .query("MATCH (n) RETURN n \(limit)"))
    ]
    for (label, count) in zip(store.labels.names, counts) {
      let keys: [String] = propertyKeys(of: label)
      let items: [String] = keys.map { "n." + ValueText.name($0) } + ["n"]
      let query: String =
        "MATCH (n:\(ValueText.name(label))) RETURN \(items.joined(separator: ", ")) \(limit)"
      entries.append(
        DataEntry(
          "(:\(label))", count: count, contents: .query(query), children: keys.map { DataEntry($0) }
        ))
    }
    for (type, count) in zip(store.types.names, store.countOfType) {
      let query: String = "MATCH (a)-[r:\(ValueText.name(type))]->(b) RETURN a, r, b \(limit)"
      entries.append(DataEntry("[:\(type)]", count: count, contents: .query(query)))
    }
    return entries.filter { $0.count != 0 }
  }

  /// Up to 30 property keys of a label's first nodes, in the order of their first use.
  private func propertyKeys(of label: String) -> [String] {
    guard let nodes = store.scan(of: label) else { return [] }
    var keys: [UInt32] = []
    for number in nodes.prefix(100) {
      for property in store.state(of: .node(NodeID(number: number)))?.properties ?? []
      where keys.count < 30 && !keys.contains(property.key) {
        keys.append(property.key)
      }
    }
    return keys.map { store.keys.names[Int($0)] }
  }
}
