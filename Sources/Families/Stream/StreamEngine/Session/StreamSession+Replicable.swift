import EngineAPI

extension Call {
  /// Checks that a command about groups or transactions can reach their coordinator.
  func checkCoordinator() throws(EngineError) {
    guard broker.gateway != nil else { return }
    if command.group == "transactions" { try broker.transactionsLog?.checkLeader() }
    if command.name.hasPrefix("group.") || ["committed", "position"].contains(command.name) {
      try broker.offsetsLog?.checkLeader()
    }
  }
}

/// Applies `acks` and `min.insync.replicas` when a cluster replicates this engine.
extension StreamSession: Replicable {
  /// Whether no other node has the data.
  var isAlone: Bool { replicaPlaces == .single && engine.broker.gateway == nil }

  /// Records which replicas must have the records before they are acknowledged.
  /// - Throws: `NotEnoughReplicasException`, before any record is appended.
  func demandReplicas(of shipments: [Shipment], _ delivery: Delivery) throws(EngineError) {
    if engine.broker.cluster != nil {
      effects.waitsForReplicas = delivery.isSynced
      for shipment in shipments {
        try shipment.log.checkLeader()
        if delivery.isSynced { try shipment.log.checkInSyncReplicas() }
      }
    }
    guard replicaPlaces != .single else { return }
    guard delivery.isSynced else {
      replicationDemand = replicationDemand ?? ReplicationDemand(copies: .nodes(1))
      return
    }
    var least = 1
    for shipment in shipments {
      let needed = Int(
        clamping: shipment.log.settings.effective.number(TopicKeys.minInSyncReplicas))
      guard needed <= replicaPlaces.inSync.count else {
        throw .kafka(
          "NotEnoughReplicasException", .conflict,
          "The size of the current ISR Set(\(replicaPlaces.inSync.count)) is insufficient to "
            + "satisfy the min.isr requirement of \(needed) for partition \(shipment.log.name)")
      }
      least = max(least, needed)
    }
    replicationDemand = ReplicationDemand(copies: .inSync(atLeast: least))
  }
}
