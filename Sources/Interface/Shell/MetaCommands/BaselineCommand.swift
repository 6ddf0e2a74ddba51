import EngineAPI
import Workbench

/// Implements `\baseline`.
enum BaselineCommand {
  static func run(_ call: MetaCall) throws(EngineError) -> Outcome? {
    let words = call.arguments
    let name = words.count == 2 ? words[1] : ""
    let title = name.isEmpty ? "baseline" : "baseline '\(name)'"
    switch words.count <= 2 ? words.first : nil {
    case "save":
      try call.workbench.baselines.save(named: name)
      return .message("saved the \(title)")
    case "restore", "reset":
      func restore() throws(EngineError) -> Bool {
        try call.workbench.baselines.restore(named: name)
      }
      guard try words[0] == "reset" ? call.workbench.hub.keepingIdleConnections(restore) : restore()
      else {
        throw .usage("there is no \(title)", hint: "`\\baseline save` creates one.")
      }
      return .message("restored the \(title)")
    default: throw .usage("usage: \\baseline save|restore|reset [NAME]")
    }
  }
}
