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
      let query: String = "MATCH (n:\(ValueText.name(label))) RETURN n \(limit)"
      entries.append(DataEntry("(:\(label))", count: count, contents: .query(query)))
    }
    for (type, count) in zip(store.types.names, store.countOfType) {
      let query: String = "MATCH (a)-[r:\(ValueText.name(type))]->(b) RETURN a, r, b \(limit)"
      entries.append(DataEntry("[:\(type)]", count: count, contents: .query(query)))
    }
    return entries.filter { $0.count != 0 }
  }
}
