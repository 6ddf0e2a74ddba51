import EngineAPI
import Rendering
import Simulation
import Topologies
import Workbench

/// The recent values of a family's gauges, one for each half second of a load. It belongs to the
/// screen, so it has only the instants that the screen has shown.
struct StorageHistory {
  private static let interval = LoadViewModel.GaugeRow.intervalMilliseconds * Ticks.millisecond
  private static let valueCountMax = 240

  /// Every series ends at ``lastInterval``.
  private var series: [(gauge: Gauge, values: [Int?])] = []
  private var lastInterval = 0
  private var subject = ""

  /// - Parameter isChanged: whether a typed statement may have changed the current values.
  mutating func record(_ workbench: Workbench, isChanged: Bool) {
    guard let time = workbench.loads.time else { return self = StorageHistory() }
    let (family, now) = (workbench.current.familyIndex, time / Self.interval)
    let subject = "\(family) \(workbench.engines.forks(of: family).current)"
    guard isChanged || now != lastInterval || subject != self.subject else { return }
    if subject != self.subject { series = [] }
    let distance = min(now - lastInterval, Self.valueCountMax)
    self.subject = subject
    lastInterval = now
    for index in series.indices {
      // Going back forgets the later values. A single skipped interval repeats the one before it.
      let kept = series[index].values.dropLast(max(0, 1 - distance))
      let filler: Int? = distance == 2 ? kept.last ?? nil : nil
      let values = Array(kept) + Array(repeating: filler, count: max(0, distance - 1)) + [nil]
      series[index].values = values.suffix(Self.valueCountMax)
    }
    for (gauge, value) in workbench.loads.readGauges() {
      if let index = series.firstIndex(where: { $0.gauge.label == gauge.label }) {
        series[index].values = series[index].values.dropLast() + [value]
      } else {
        let earlier = [Int?](repeating: nil, count: (series.first?.values.count ?? 1) - 1)
        series.append((gauge, earlier + [value]))
      }
    }
    series.removeAll { $0.values.allSatisfy { $0 == nil } }
  }

  func sparklines(where isIncluded: (Gauge) -> Bool) -> [Sparkline] {
    series.filter { isIncluded($0.gauge) }.map { gauge, values in
      let text = (values.last ?? nil).map { Self.text(of: $0, gauge.unit) }
      return Sparkline(gauge.label, values: values, text: text ?? "")
    }
  }

  /// The same histories, for the time axis of the load's chart.
  var rows: [LoadViewModel.GaugeRow] {
    series.map { gauge, values in
      .init(gauge.label, values, endingAt: lastInterval) { Self.text(of: $0, gauge.unit) }
    }
  }

  private static func text(of value: Int, _ unit: Gauge.Unit) -> String {
    switch unit {
    case .count: "\(value)"
    case .bytes where value < 1 << 10: "\(value) B"
    case .bytes where value < 1 << 20: Math.format(Double(value) / 0x1p10, decimals: 1) + " KiB"
    case .bytes: Math.format(Double(value) / 0x1p20, decimals: 1) + " MiB"
    case .seconds: "\(value) s"
    case .entries: counted(value, "entry", "entries")
    }
  }
}
