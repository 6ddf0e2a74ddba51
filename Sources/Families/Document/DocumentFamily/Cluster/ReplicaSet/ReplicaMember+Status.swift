import DocumentEngine
import EngineAPI
import Simulation
import Topologies

/// `hello` and the `replSet` commands. A member reports the state that it has learned from
/// heartbeats.
extension ReplicaMember {
  private static let routerCommands: Set<String> = [
    "enableSharding", "shardCollection", "shardingStatus", "listShards", "split", "moveChunk",
  ]

  private static let adminCommands = ["getDefaultRWConcern", "setDefaultRWConcern", "shutdown"]

  /// - Returns: nil for the commands that the engine runs.
  func statusReply(to request: MemberRequest) throws(EngineError) -> BSONDocument? {
    if request.command.isHello { return hello(request.command) }
    if Self.routerCommands.contains(request.name) {
      throw .server(
        .commandNotFound, "no such command: '\(request.name)'. Are you connected to mongos?",
        hint: "`\\topology doc cluster shards=2` starts a sharded cluster.")
    }
    guard request.name.hasPrefix("replSet") || Self.adminCommands.contains(request.name) else {
      return nil
    }
    guard request.database == "admin" else {
      throw .server(.unauthorized, "\(request.name) may only be run against the admin database.")
    }
    switch request.name {
    case "replSetGetStatus": return setStatus
    case "replSetGetConfig": return ["config": .document(configurationDocument), "ok": 1.0]
    case "replSetInitiate": throw .server(.alreadyInitialized, "already initialized")
    case "replSetStepDown", "replSetStepUp": return nil
    case "shutdown": return try shutDown(request.command)
    case "getDefaultRWConcern": return defaultConcerns
    case "setDefaultRWConcern":
      throw .server(
        .commandNotSupported, "setDefaultRWConcern is not supported",
        hint: "`\\topology doc cluster async` starts a replica set whose default is w: 1.")
    default:
      throw .server(
        .commandNotSupported, "\(request.name) is not supported",
        hint: "Use \\join, \\leave and the other cluster commands.")
    }
  }

  private func shutDown(_ command: BSONDocument) throws(EngineError) -> BSONDocument {
    guard !model.isSharded else {
      throw .server(
        .commandNotSupported, "shutdown is not supported with shards",
        hint: "Use \\stop NODE clean.")
    }
    guard !isPrimary || model.hasMajority(self) || command["force"]?.isTrue == true else {
      throw .server(
        .exceededTimeLimit, "No electable secondaries caught up", hint: "Add force: true.")
    }
    model.cluster.requestedStop = (id, .clean)
    return ["ok": 1.0]
  }

  private func host(_ node: Int) -> BSONValue {
    .string(model.cluster.address(of: node).description)
  }

  private var defaultConcerns: BSONDocument {
    var (members, source): (BSONValue, BSONValue) = ("majority", "implicit")
    if case .count(let count) = model.settings.defaultMembers(of: configuration.members.count) {
      (members, source) = (.integer(count), "global")
    }
    return [
      "defaultReadConcern": ["level": "local"],
      "defaultWriteConcern": ["w": members, "wtimeout": 0], "defaultWriteConcernSource": source,
      "defaultReadConcernSource": "implicit", "ok": 1.0,
    ]
  }

  func hello(_ command: BSONDocument) -> BSONDocument {
    model.hello(command, at: id, isWritable: isPrimary, version: topologyVersion, setFields)
  }

  /// The description of the replica set in `hello` and `serverStatus`.
  var setFields: BSONDocument {
    var fields: BSONDocument = [
      "hosts": .array(configuration.members.filter(configuration.voters.contains).map(host))
    ]
    let passives = configuration.members.filter { !configuration.voters.contains($0) }
    if !passives.isEmpty { fields.append("passives", .array(passives.map(host))) }
    fields.append("setName", .string(configuration.name))
    fields.append("setVersion", .integer(configuration.version))
    fields.append("secondary", .bool(state == .secondary))
    if let primary { fields.append("primary", host(primary)) }
    fields.append("me", host(id))
    if isPrimary {
      let electionID = ObjectID(high: 0x7FFF_FFFF << 32, low: UInt32(truncatingIfNeeded: term))
      fields.append("electionId", .objectID(electionID))
    }
    let (last, committed) = (store.last, store.commitPoint)
    fields.append(
      "lastWrite",
      [
        "opTime": last.value, "lastWriteDate": last.date, "majorityOpTime": committed.value,
        "majorityWriteDate": committed.date,
      ])
    return fields
  }

  private var setStatus: BSONDocument {
    let own = status
    let optimes: BSONValue = [
      "lastCommittedOpTime": own.commitPoint.value,
      "readConcernMajorityOpTime": own.commitPoint.value, "appliedOpTime": own.last.value,
      "durableOpTime": own.durable.value,
    ]
    let interval = Int64(model.settings.heartbeatInterval / Ticks.millisecond)
    let majority = BSONValue.integer(configuration.majority)
    let voterCount = BSONValue.integer(configuration.voters.count)
    let source = isPrimary ? nil : primary
    return [
      "set": .string(configuration.name), "date": .date(network.milliseconds(at: id)),
      "myState": .integer(state.rawValue), "term": .int64(Int64(term)),
      "syncSourceHost": source.map(host) ?? .string(""), "syncSourceId": .integer(source ?? -1),
      "heartbeatIntervalMillis": .int64(interval), "majorityVoteCount": majority,
      "writeMajorityCount": majority, "votingMembersCount": voterCount,
      "writableVotingMembersCount": voterCount, "optimes": optimes,
      "members": .array(configuration.members.map { .document(statusEntry($0)) }), "ok": 1.0,
    ]
  }

  private func statusEntry(_ node: Int) -> BSONDocument {
    let known = node == id ? status : isHealthy(node) ? peers[node]?.status : nil
    let last = known?.last ?? .zero
    var entry: BSONDocument = ["_id": .integer(node), "name": host(node)]
    entry.append("health", .double(known == nil ? 0 : 1))
    entry.append("state", .integer(known?.state.rawValue ?? 8))
    entry.append("stateStr", .string(known?.state.name ?? "(not reachable/healthy)"))
    if node == id { entry.append("uptime", .integer((network.now - startTime) / Ticks.second)) }
    entry.append("optime", last.value)
    entry.append("optimeDate", last.date)
    if node != id { entry.append("optimeDurable", (known?.durable ?? .zero).value) }
    entry.append("configVersion", .integer(known?.configuration.version ?? -1))
    entry.append("configTerm", .integer(known?.configuration.term ?? -1))
    if node == id { entry.append("self", true) }
    return entry
  }

  private var configurationDocument: BSONDocument {
    let members = configuration.members.map { node -> BSONValue in
      let votes = BSONValue.integer(configuration.voters.contains(node) ? 1 : 0)
      return [
        "_id": .integer(node), "host": host(node), "arbiterOnly": false, "buildIndexes": true,
        "hidden": false, "priority": votes, "tags": [:], "secondaryDelaySecs": .int64(0),
        "votes": votes,
      ]
    }
    let settings: BSONValue = [
      "chainingAllowed": false,
      "heartbeatIntervalMillis": .integer(model.settings.heartbeatInterval / Ticks.millisecond),
      "electionTimeoutMillis": .integer(model.settings.electionTimeout / Ticks.millisecond),
      "catchUpTimeoutMillis": 0,
    ]
    return [
      "_id": .string(configuration.name), "version": .integer(configuration.version),
      "term": .integer(configuration.term), "members": .array(members),
      "protocolVersion": .int64(1), "writeConcernMajorityJournalDefault": true,
      "settings": settings,
    ]
  }
}

extension BSONDocument {
  var isHello: Bool { ["hello", "isMaster", "ismaster"].contains(firstName ?? "") }
}

extension DocumentServers {
  func topologyVersion(_ counter: Int, of node: Int) -> BSONValue {
    let life = UInt32(truncatingIfNeeded: cluster.network.life(of: node))
    // A driver ignores a lower counter of the same process, so a new cluster needs new IDs.
    let machine = UInt64(cluster.earlierEpochs.first ?? 0) << 8 | UInt64(node + 1)
    let process = BSONValue.objectID(ObjectID(high: machine, low: life))
    return ["processId": process, "counter": .int64(Int64(counter))]
  }

  /// The reply to `hello`, with the fields that a `mongod` and a `mongos` have in common.
  func hello(
    _ command: BSONDocument, at node: Int, isWritable: Bool, version: Int, _ fields: BSONDocument
  ) -> BSONDocument {
    var reply: BSONDocument = ["topologyVersion": topologyVersion(version, of: node)]
    if command["helloOk"]?.isTrue == true { reply.append("helloOk", true) }
    reply.append(command.firstName == "hello" ? "isWritablePrimary" : "ismaster", .bool(isWritable))
    let limits: BSONDocument = [
      "maxBsonObjectSize": .integer(BSONDocument.sizeBytesMax), "maxMessageSizeBytes": 48_000_000,
      "maxWriteBatchSize": 100_000, "localTime": .date(cluster.network.milliseconds(at: node)),
      "logicalSessionTimeoutMinutes": 30, "minWireVersion": 0, "maxWireVersion": 21,
      "readOnly": false, "ok": 1.0,
    ]
    for (name, value) in fields { reply.append(name, value) }
    for (name, value) in limits { reply.append(name, value) }
    return reply
  }
}
