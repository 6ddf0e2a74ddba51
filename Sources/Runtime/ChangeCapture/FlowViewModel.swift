import EngineAPI

/// The progress of a table's CDC pipeline.
public struct FlowViewModel: ViewModel {
  var table: String
  /// A description of the source's capture method.
  var way: String
  /// The pipeline's stages in order: the source, the stream, then the targets.
  var stations: [ChangeFlow.PipelineStage]
  package var isPaused = false
  /// Why the flow cannot use the current data, as a sentence.
  package var obstacle: String?

  public var claim: Claim? {
    if let obstacle { return Claim(obstacle, .observation) }
    if isPaused {
      let backlog = "\(Self.waiting(stations[0])) in \(stations[0].family)"
      return Claim("the flow is paused, and \(backlog); \\flow resume continues it", .observation)
    }
    if let stopped = stations.first(where: { $0.fault != nil }) {
      return Claim(
        "delivery to \(stopped.family) has stopped: \(stopped.fault ?? "")", .observation)
    }
    if stations[0].waitingCount > 0 {
      return Claim("\(Self.waiting(stations[0])) in \(stations[0].family)", .observation)
    }
    if let behind = stations.first(where: { $0.waitingCount > 0 }) {
      return Claim("\(Self.waiting(behind)) for \(behind.family)", .observation)
    }
    let families = stations.dropFirst().map(\.family)
    let names = [families.dropLast().joined(separator: ", "), families.last ?? ""]
      .filter { !$0.isEmpty }.joined(separator: " and ")
    let verb = agreeing(stations.count - 1, "database has", "databases have")
    return Claim("the \(names) \(verb) received every change to \(table)", .observation)
  }

  private static func waiting(_ station: ChangeFlow.PipelineStage) -> String {
    counted(station.waitingCount, "change is waiting", "changes are waiting")
  }

  public func figure() -> Figure {
    let rows = stations.enumerated().map { index, station in
      FigureTable.Row(
        [
          (index == 0 ? "" : index == 1 ? "└─► " : "    └─► ") + station.family,
          index == 0 ? "" : "\(station.changeCount)", index == 0 ? "" : "\(station.repeatedCount)",
          index == 1 ? "" : "\(station.waitingCount)",
        ], role: station.fault != nil ? .bad : station.waitingCount > 0 ? .warning : .plain)
    }
    return .panel(
      Figure.Panel(
        title: "flow", subject: "\(stations[0].family) \(table)", facts: ["by \(way)"],
        body: .table(
          FigureTable(
            [
              .init(""), .init("changes", alignsRight: true), .init("twice", alignsRight: true),
              .init("waiting", alignsRight: true),
            ], rows: rows)), claim: claim))
  }
}
