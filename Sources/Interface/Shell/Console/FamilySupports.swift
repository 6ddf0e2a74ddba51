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
    self.family = family.name
    shell = family.shellSupport
    outcome = family.outcomeSupport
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

  func psqlDialect(of session: HostedSession) -> (any PsqlDialect)? {
    supports(of: session).dialect
  }

  /// Whether the current family's scripts are written for psql.
  var isInPsqlFamily: Bool { workbench.current.family?.shellSupport.psqlDialect != nil }

  /// - Returns: nil if the statement uses no variable.
  func substituting(_ statement: Span<UInt8>, in session: HostedSession) -> [UInt8]? {
    script.variables.substituting(statement, isPsql: psqlDialect(of: session) != nil) {
      session.variableSites(in: $0)
    }
  }
}
