import Experiments
import EngineAPI
import EngineHost
import Simulation
import Topologies

/// The loads of the current family, which run as time passes. Each belongs to a host or a server.
package struct Loads {
  let engines: Engines

  /// The server that receives the family's statements, if any.
  private var server: ConnectedServer? { engines.servers.chosen(of: engines.current.familyIndex) }
  private var localHost: EngineHost? { server == nil ? engines.currentHost : nil }

  /// The loads on the local engine; nil if there are none.
  package var runner: LoadRunner? { localHost?.loadRunner.flatMap { $0.isEmpty ? nil : $0 } }
  /// The load on the server that the current family's statements go to.
  package var serverLoad: ServerLoad? { server?.load }
  /// Whether a load has figures to show.
  package var hasLoad: Bool { runner != nil || savedLoad != nil || serverLoad != nil }
  /// Whether requests are arriving or waiting.
  package var isRunning: Bool { runner?.isRunning == true }
  /// How long loads have run.
  package var time: Tick? { runner?.now }
  /// Whether a load runs on a single node, where it follows the workbench's clock.
  package var hasStandaloneLoad: Bool {
    isRunning && !engines.isReplicated(engines.current.familyIndex)
  }

  package func viewModel() -> LoadViewModel? {
    serverLoad?.viewModel ?? runner?.viewModel(audits: localHost?.isBusy == false) ?? savedLoad
  }

  private var savedLoad: LoadViewModel? {
    localHost.flatMap { engines[engines.current.familyIndex].savedLoads[$0.lineage] }
  }

  package var activitySupport: ActivitySupport? {
    engines.current.family?.support(ActivitySupport.self)
  }

  /// The current value of each gauge that applies to the current family's topology and data.
  package func readGauges() -> [(gauge: Gauge, value: Int)] {
    var views: [[String]: JSON?] = [:]
    func view(_ words: [String]) -> JSON? {
      if let known = views[words] { return known }
      let read = try? engines.localHost(engines.current.familyIndex).json(ofView: words)
      views.updateValue(read, forKey: words)
      return read
    }
    return ([Gauge.logLag] + (activitySupport?.gauges ?? [])).compactMap { gauge in
      gauge.read(view).map { (gauge, $0) }
    }
  }
}

extension EngineHost {
  var loadRunner: LoadRunner? { load as? LoadRunner }

  /// - Parameter words: a view's short name and its arguments.
  func json(ofView words: [String]) -> JSON? {
    let topic = "\(family.name).\(words[0])"
    guard !isBusy, engine.topics.contains(where: { $0.name == topic }),
      let model = try? engine.viewModel(of: topic, arguments: Array(words.dropFirst()))
    else { return nil }
    return JSON(reflecting: model)
  }
}
