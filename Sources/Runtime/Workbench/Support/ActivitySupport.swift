import EngineAPI
import Topologies

/// The loads of a family's samples, and the storage activity that the panes show under a load.
package struct ActivitySupport: Sendable {
  /// In the order in which `\sample` lists the samples.
  package let sampleLoads: [SampleLoad]
  /// The view that is shown with the load on one node; nil for the first default pane.
  package let pane: String?
  package let gauges: [Gauge]

  package init(_ sampleLoads: [SampleLoad], pane: String? = nil, gauges: [Gauge]) {
    self.sampleLoads = sampleLoads
    self.pane = pane
    self.gauges = gauges
  }
}

/// A sample's workload, and the view that shows whether the sample is loaded. Unlike a
/// query, a view adds no step, cannot wait, and cannot abort the user's transaction.
package struct SampleLoad: Sendable {
  let workload: Workload
  let view: [String]
  let words: [Substring]

  /// The objects that the view looks for.
  var names: [String] { view.count > 1 ? [view[1]] : words.map { $0.lowercased() } }

  /// - Parameter words: the names, separated by spaces, that the view's JSON must contain.
  package init(_ workload: Workload, ifView view: String..., mentions words: String = "") {
    self.workload = workload
    self.view = view
    self.words = words.split(separator: " ")
  }
}
