import EngineAPI
import EngineHost
import Experiments
import Workbench

/// The supports of a family that the console needs for every statement.
final class FamilySupports {
  let family: String
  let shell: ShellSupport
  let outcome: OutcomeSupport

  init(_ family: Family) {
    (self.family, shell, outcome) = (family.name, family.shellSupport, family.outcomeSupport)
  }

  var dialect: (any PsqlDialect)? { shell.psqlDialect }
}

extension Console {
  func supports(of session: HostedSession) -> FamilySupports {
    if let cachedSupports, cachedSupports.family == session.host.family.name {
      return cachedSupports
    }
    let supports = FamilySupports(session.host.family)
    cachedSupports = supports
    return supports
  }
}
