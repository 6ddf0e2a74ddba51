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
  var isStandalone: Bool { replicaNodes == .single && engine.broker.gateway == nil }

  /// Records which replicas must have the records before they are acknowledged.
  /// - Throws: `NotEnoughReplicasException`, before any record is appended.
  func requireReplicas(of shipments: [PartitionRecords], _ delivery: DeliveryOptions)
    throws(EngineError)
  {
    if engine.broker.cluster != nil {
      effects.waitsForReplicas = delivery.isSynced
      for shipment in shipments {
        try shipment.log.checkLeader()
        if delivery.isSynced { try shipment.log.checkInSyncReplicas() }
      }
    }
    guard replicaNodes != .single else { return }
    guard delivery.isSynced else {
      replicationRequirement =
        replicationRequirement ?? ReplicationRequirement(requiredReplicas: .nodes(1))
      return
    }
    var least = 1
    for shipment in shipments {
      let needed = Int(
        clamping: shipment.log.settings.effective.number(TopicKeys.minInSyncReplicas))
      guard needed <= replicaNodes.inSync.count else {
        throw .kafka(
          "NotEnoughReplicasException", .conflict,
          "The size of the current ISR Set(\(replicaNodes.inSync.count)) is insufficient to "
            + "satisfy the min.isr requirement of \(needed) for partition \(shipment.log.name)")
      }
      least = max(least, needed)
    }
    replicationRequirement = ReplicationRequirement(requiredReplicas: .inSync(atLeast: least))
  }
}
