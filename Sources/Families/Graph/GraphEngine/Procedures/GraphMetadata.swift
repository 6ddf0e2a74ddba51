import EngineAPI

/// The properties and relationships that each label and type has, for `apoc.meta.*`.
///
/// **Source:** APOC's documentation, "apoc.meta". **Differs:** the whole graph is read instead of
/// a sample, so the result is exact.
struct GraphMetadata {
  /// A label or a relationship type.
  struct Owner {
    let name: String
    let isRelationship: Bool
    fileprivate(set) var count = 0
    /// Each property with the first value that was seen.
    fileprivate(set) var properties: [Property] = []
    private var keys = NumberTable()

    fileprivate init(_ name: String, isRelationship: Bool) {
      (self.name, self.isRelationship) = (name, isRelationship)
    }

    fileprivate mutating func add(_ list: PropertyList) {
      count += 1
      for item in list.items where keys.insert(item.key).isNew {
        properties.append(Property(key: item.key, value: item.value))
      }
    }
  }

  /// The relationships of one type at the nodes of one label.
  struct Connection {
    let label: String
    let type: String
    fileprivate(set) var outCount = 0
    fileprivate(set) var inCount = 0
    /// The number of nodes with outgoing relationships, and of those nodes' incoming relationships.
    fileprivate(set) var sourceCount = 0
    fileprivate(set) var sourceInCount = 0
    /// The labels of the end nodes.
    fileprivate(set) var targets: [String] = []
  }

  private(set) var labels: [Owner]
  private(set) var types: [Owner]
  private(set) var connections: [Connection] = []
  private var offsets: [[UInt32]: Int] = [:]

  init(_ context: QueryContext) throws(EngineError) {
    let store = context.store
    labels = store.labels.names.map { Owner($0, isRelationship: false) }
    types = store.types.names.map { Owner($0, isRelationship: true) }
    for node in store.nodeNumbers {
      try context.step()
      var degrees: [UInt32: (out: Int, in: Int, targets: NumberTable)] = [:]
      for link in store.outgoing[node].links {
        try context.step()
        types[Int(link.type)].add(store.relationshipProperties[Int(link.relationship)])
        degrees[link.type, default: (0, 0, NumberTable())].out += 1
        _ = degrees[link.type]?.targets.insert(store.labelSetOfNode[Int(link.neighbor)])
      }
      for link in store.incoming[node].links {
        degrees[link.type, default: (0, 0, NumberTable())].in += 1
      }
      for label in store.labelSets[Int(store.labelSetOfNode[node])] {
        labels[Int(label)].add(store.nodeProperties[node])
        for (type, degree) in degrees {
          let targets = degree.targets.numbers.flatMap { store.labelNames(of: $0) }
          connect(label, type, out: degree.out, in: degree.in, to: targets)
        }
      }
    }
    labels = labels.filter { $0.count > 0 }.sorted { $0.name < $1.name }
    types = types.filter { $0.count > 0 }.sorted { $0.name < $1.name }
    connections.sort { ($0.label, $0.type) < ($1.label, $1.type) }
  }

  private mutating func connect(
    _ label: UInt32, _ type: UInt32, out outCount: Int, in inCount: Int, to targets: [String]
  ) {
    let offset = offsets[[label, type]] ?? connections.count
    if offset == connections.count {
      offsets[[label, type]] = offset
      connections.append(Connection(label: labels[Int(label)].name, type: types[Int(type)].name))
    }
    connections[offset].outCount += outCount
    connections[offset].inCount += inCount
    guard outCount > 0 else { return }
    connections[offset].sourceCount += 1
    connections[offset].sourceInCount += inCount
    for name in targets where !connections[offset].targets.contains(name) {
      connections[offset].targets.append(name)
    }
  }

  /// APOC's name for the type of a value.
  static func typeName(of value: GraphValue) -> String {
    let names = [
      "DateTime": "DATE_TIME", "LocalTime": "LOCAL_TIME", "LocalDateTime": "LOCAL_DATE_TIME",
    ]
    return names[value.typeName] ?? value.typeName.uppercased()
  }
}
