/// Measurements of the process that all engines share, for monitoring commands.
///
/// They differ from run to run, so an engine only displays them. If they could affect stored data,
/// it reads them through ``TimeSource/recorded(_:)``.
public struct ProcessStatus: Sendable {
  public var id = 0
  public var residentBytes = 0
  public var machineMemoryBytes = 0
  public var processorMicroseconds = (user: 0, system: 0)
  /// The processor time of the child processes that have ended.
  public var childrenMicroseconds = (user: 0, system: 0)
  /// The port on which each family listens, by the family's name.
  public var ports: [String: Int] = [:]

  public init() {}
}

extension MemoryGauge {
  public func processStatus() -> ProcessStatus? { nil }
}
