import EngineAPI

/// The fields of INFO that describe the whole process, including its other engines.
extension InfoCommand {
  /// A script can store what it reads, so its reading is kept for replays. The clocks of a
  /// cluster's nodes keep none.
  private static func status(_ call: Call) -> ProcessStatus? {
    let engine = call.client.engine
    let budget = engine.environment.budget
    guard call.client.isScripted else { return budget.processStatus() }
    return engine.isStandalone ? engine.environment.time.recorded(budget.processStatus) : nil
  }

  /// The port on which the family listens, or 0.
  static func port(_ call: Call) -> Int { status(call)?.ports["kv"] ?? 0 }

  static func processLines(of section: String, _ call: Call) -> [String] {
    guard ["server", "memory", "cpu"].contains(section), let status = status(call) else {
      return []
    }
    switch section {
    case "server": return ["process_id:\(status.id)"]
    case "memory":
      let (resident, used) = (status.residentBytes, call.keyspace.heap.usedBytes)
      let ratio = Double(resident) / Double(max(used, 1))
      return [
        "used_memory_rss:\(resident)", "used_memory_rss_human:\(MemorySize.text(resident))",
        "used_memory_startup:\(call.client.engine.startupMemoryBytes)",
        "total_system_memory:\(status.machineMemoryBytes)",
        "total_system_memory_human:\(MemorySize.text(status.machineMemoryBytes))",
        "mem_fragmentation_ratio:\(Math.format(ratio, decimals: 2))",
        "mem_fragmentation_bytes:\(resident - used)",
      ]
    default:
      let (own, children) = (status.processorMicroseconds, status.childrenMicroseconds)
      let times: KeyValuePairs<String, Int> = [
        "sys": own.system, "user": own.user, "sys_children": children.system,
        "user_children": children.user,
      ]
      return times.map { "used_cpu_\($0.key):\(Math.format(Double($0.value) / 1e6, decimals: 6))" }
    }
  }
}
