import EngineAPI

/// A request about one partition, in a ``MetadataRecord``.
package struct PartitionRequest: Equatable, Sendable {
  var partitionID: PartitionID
  /// The new ISR, or the target of a reassignment.
  var nodes: [Int]
  /// An ISR change applies only if the partition still has this epoch.
  var partitionEpoch: Int

  init(_ partitionID: PartitionID, nodes: [Int] = [], partitionEpoch: Int = 0) {
    (self.partitionID, self.nodes, self.partitionEpoch) = (partitionID, nodes, partitionEpoch)
  }
}

/// The replica assignment for new partitions. If neither value is set, the controller decides.
struct ReplicaPlacement: Equatable, Sendable {
  var factor: Int?
  /// The nodes of each new partition.
  var assignments: [[Int]] = []
}

/// The changes of one statement to topics, settings and query definitions.
package struct TopicChanges: Equatable, Sendable {
  var changes: [Change]
  var placement = ReplicaPlacement()
}

/// An entry of the metadata log. It is stored as a byte for its kind and then its values, with
/// numbers as varints and a count before each list.
package enum MetadataRecord: Equatable, Sendable {
  case topics(TopicChanges)
  /// Registers or unfences a broker. A new incarnation first loses its leaderships and its ISR
  /// memberships, unless `keepsRoles` is set because the whole cluster is starting.
  case register(Int, incarnation: Int, keepsRoles: Bool)
  case fence(Int)
  case unregister(Int)
  case alterPartitions([PartitionRequest])
  case elect([PartitionRequest], isUnclean: Bool)
  case reassign([PartitionRequest])

  /// The record in its binary encoding.
  package var encoded: [UInt8] {
    var output: [UInt8] = []
    func add(_ kind: UInt8, _ requests: [PartitionRequest]) {
      output.append(kind)
      output.append(list: requests) { output, request in
        request.partitionID.encode(to: &output)
        output.append(numbers: request.nodes)
        output.append(number: request.partitionEpoch)
      }
    }
    switch self {
    case .topics(let topics):
      output.append(0)
      output.append(list: topics.changes) { $1.encode(to: &$0) }
      output.append(optional: topics.placement.factor) { $0.append(number: $1) }
      output.append(list: topics.placement.assignments) { $0.append(numbers: $1) }
    case .register(let node, let incarnation, let keepsRoles):
      output.append(1)
      output.append(number: node)
      output.append(number: incarnation)
      output.append(flag: keepsRoles)
    case .fence(let node):
      output.append(2)
      output.append(number: node)
    case .unregister(let node):
      output.append(3)
      output.append(number: node)
    case .alterPartitions(let requests): add(4, requests)
    case .elect(let requests, let isUnclean): add(isUnclean ? 6 : 5, requests)
    case .reassign(let requests): add(7, requests)
    }
    return output
  }

  /// Decodes a record from its binary encoding.
  package init(decoding bytes: [UInt8]) throws(EngineError) {
    self = try RecordReader.metadata(bytes) { (reader) throws(RecordError) in
      try Self.read(&reader)
    }
  }

  private static func read(_ reader: inout RecordReader) throws(RecordError) -> MetadataRecord {
    switch try reader.byte() {
    case 0:
      let changes = try reader.list { (reader) throws(RecordError) in try Change(&reader) }
      let placement = ReplicaPlacement(
        factor: try reader.optionalNumber(),
        assignments: try reader.list { (reader) throws(RecordError) in try reader.numbers() })
      return .topics(TopicChanges(changes: changes, placement: placement))
    case 1:
      return .register(
        try reader.number(), incarnation: try reader.number(), keepsRoles: try reader.flag())
    case 2: return .fence(try reader.number())
    case 3: return .unregister(try reader.number())
    case 4: return .alterPartitions(try reader.list(request))
    case 5: return .elect(try reader.list(request), isUnclean: false)
    case 6: return .elect(try reader.list(request), isUnclean: true)
    case 7: return .reassign(try reader.list(request))
    default: throw reader.makeError("a record has an unknown kind")
    }
  }

  private static func request(_ reader: inout RecordReader) throws(RecordError) -> PartitionRequest
  {
    PartitionRequest(
      try PartitionID(&reader), nodes: try reader.numbers(), partitionEpoch: try reader.number())
  }
}

/// A snapshot is a version byte, 1, and then the properties in the order of their declaration.
extension ClusterMetadata {
  /// The metadata, encoded as a snapshot.
  package var encoded: [UInt8] {
    var output: [UInt8] = [1]
    output.append(list: brokers.sorted { $0.key < $1.key }) { output, broker in
      output.append(number: broker.key)
      output.append(number: broker.value.incarnation)
      output.append(flag: broker.value.isFenced)
    }
    output.append(list: sortedTopics) { output, topic in
      topic.record.encode(to: &output)
      output.append(list: topic.partitions) { output, state in
        output.append(numbers: state.replicas)
        output.append(numbers: state.isr)
        output.append(optional: state.leader) { $0.append(number: $1) }
        output.append(number: state.leaderEpoch)
        output.append(number: state.partitionEpoch)
        output.append(numbers: state.original)
        output.append(numbers: state.target)
      }
    }
    output.append(number: nextTopicNumber)
    output.append(number: nextProducerID)
    configuration.encode(to: &output)
    output.append(list: definitions) { output, definition in
      output.append(text: definition.name)
      output.append(text: definition.statement)
    }
    output.append(number: placedCount)
    return output
  }

  /// Decodes the metadata from a snapshot.
  package init(decoding bytes: [UInt8]) throws(EngineError) {
    self = try RecordReader.metadata(bytes) { (reader) throws(RecordError) in
      try ClusterMetadata(&reader)
    }
  }

  private init(_ reader: inout RecordReader) throws(RecordError) {
    guard try reader.byte() == 1 else { throw reader.makeError("it is from a newer release") }
    for _ in 0..<(try reader.count()) {
      let node: Int = try reader.number()
      brokers[node] = Registration(incarnation: try reader.number(), isFenced: try reader.flag())
    }
    for _ in 0..<(try reader.count()) {
      let record = try Change.TopicRecord(&reader)
      let partitions = try reader.list { (reader) throws(RecordError) in
        Partition(
          replicas: try reader.numbers(), isr: try reader.numbers(),
          leader: try reader.optionalNumber(), leaderEpoch: try reader.number(),
          partitionEpoch: try reader.number(), original: try reader.numbers(),
          target: try reader.numbers())
      }
      topics[record.number] = Topic(record: record, partitions: partitions)
    }
    nextTopicNumber = try reader.number()
    nextProducerID = try reader.number()
    configuration = try Configuration(&reader)
    for _ in 0..<(try reader.count()) {
      definitions.append((try reader.text(), try reader.text()))
    }
    placedCount = try reader.number()
  }
}

extension [UInt8] {
  fileprivate mutating func append(numbers: [Int]) {
    append(list: numbers) { $0.append(number: $1) }
  }
}

extension RecordReader {
  fileprivate mutating func numbers() throws(RecordError) -> [Int] {
    try list { (reader) throws(RecordError) in try reader.number(Int.self) }
  }

  fileprivate mutating func optionalNumber() throws(RecordError) -> Int? {
    try optional { (reader) throws(RecordError) in try reader.number(Int.self) }
  }

  /// Decodes a file or record of a cluster's metadata.
  static func metadata<Item>(
    _ bytes: [UInt8], _ item: (inout RecordReader) throws(RecordError) -> Item
  ) throws(EngineError) -> Item {
    do throws(RecordError) { return try RecordReader.read(bytes, item) } catch {
      throw .kafka(
        "KafkaStorageException", .corruption, "the cluster metadata is damaged: \(error.reason)")
    }
  }
}
