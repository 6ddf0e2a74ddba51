import EngineAPI
import EngineHost
import Experiments
import Workbench

/// Runs a statement for its values. It prints nothing, and can use no files.
package enum QuietStatement {
  /// - Returns: nil if it fails or waits.
  package static func outcome(of text: String, on workbench: Workbench) -> Outcome? {
    guard let session = try? workbench.currentSession(), !session.isWaiting,
      let result = HostedClient(session, on: workbench).submit(text), result.failure == nil,
      !result.isBlocked
    else { return nil }
    return result.makeOutcome?()
  }
}
