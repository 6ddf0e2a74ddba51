import EngineAPI
import EngineHost
import Experiments
import Workbench

/// The supports of a family that the console needs for every statement.
final class FamilySupports {
  let family: String
  let shell: ShellSupport
  let outcome: OutcomeSupport
  /// These repeat fields of `shell`, which is too large to copy for each statement.
  let isPsql: Bool
  let hasPolledTools: Bool
  /// The last engine that was found to be of this family. Reading a host's family copies it.
  fileprivate var engineNumber: Int?

  init(_ family: Family) {
    self.family = family.name
    shell = family.shellSupport
    outcome = family.outcomeSupport
    isPsql = shell.psqlDialect != nil
    hasPolledTools = shell.hasPolledTools
  }

  var dialect: (any PsqlDialect)? { isPsql ? shell.psqlDialect : nil }
}

extension Console {
  func supports(of session: HostedSession) -> FamilySupports {
    if let cachedSupports, cachedSupports.engineNumber == session.host.engineNumber {
      return cachedSupports
    }
    let family = session.host.family
    let supports =
      cachedSupports.flatMap { $0.family == family.name ? $0 : nil } ?? FamilySupports(family)
    supports.engineNumber = session.host.engineNumber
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
