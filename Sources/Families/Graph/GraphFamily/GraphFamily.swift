import BoltWire
import EngineAPI
import Experiments
import GraphEngine
import Samples
import Topologies
import Workbench

/// The engine with its wire protocol and its support for the shared modules.
public var graphFamily: Family {
  graphEngineFamily
    .adding { boltWire }
    .adding { boltMonitoring }
    .adding { ReplicationSupport.neo4j }
    .adding { ClusterSupport.neo4j }
    .adding { ShakeSupport.neo4j }
    .adding { LoadSupport.neo4j }
    .adding { GraphSample() as any SampleWriter }
    .adding { activitySupport }
    .adding { shellSupport }
    .adding { GradingSupport.neo4j }
    .adding { faultSupport }
    .adding { graphRaceSupport }
    .adding { outcomeSupport }
}

private let outcomeSupport: OutcomeSupport = {
  var support = OutcomeSupport()
  // The order of the properties only shows which client has set its property first.
  support.hasUnorderedMaps = { $0.kind == .other || $0.kind == .json }
  return support
}()

private let graphRaceSupport: RaceSupport = {
  var support = RaceSupport()
  support.hasOneWriter = true
  support.statementsThatSkipIDs = [
    "UNWIND range(1, 100) AS i CREATE (n)-[r:SKIPPED]->(n) DELETE r, n"
  ]
  // A query that reads takes no locks for that, so another one can write before it does.
  support.isAtomic = { text, _ in
    let words = RaceSupport.words(of: text)
    return words.first == "create"
      && Set(words).isDisjoint(with: ["match", "merge", "call", "index", "constraint"])
  }
  // Properties are always stored, but a label that the node already has is not.
  support.isRedundantWrite = { text, value in
    let words = Set(RaceSupport.words(of: text))
    return words.contains("set") && !text.contains("=") && value != .multiset([])
      && words.isDisjoint(with: ["where", "remove", "merge"])
  }
  support.hiddenRace = { text in
    let words = Set(RaceSupport.words(of: text))
    if words.contains("merge") { return .oneWriter }
    let writes = !words.isDisjoint(with: ["create", "set", "delete", "remove"])
    return writes && words.contains("match") ? .insideStatement : nil
  }
  return support
}()

private let shellSupport: ShellSupport = {
  var shell = ShellSupport()
  shell.isTypo = { $0.isSyntaxOrName || ["ProcedureError", "ParameterMissing"].contains($0.code) }
  shell.variableSites = { text, _ in CypherVariables.sites(in: text) }
  shell.example = "CREATE (:Person {name: 'Ann'});"
  shell.clientPrograms = ["cypher-shell**"]
  shell.typicalStatements = ["match (**", "create (**", "merge (**"]
  shell.hasFullGrammar = true
  shell.equivalents = [
    .listTables: "CALL db.labels();", .showSchema: ":schema",
    .describeTable: "MATCH (n:*) RETURN n LIMIT 1;",
    .filterRows: "MATCH (n:LABEL {NAME: VALUE}) RETURN n;", .selectRows: "MATCH (n:%) RETURN n;",
    .insertRows: "CREATE (:* {NAME: VALUE});",
  ]
  return shell
}()

private let faultSupport = FaultSupport(
  messages: [
    "Neo.TransientError.Transaction.DeadlockDetected":
      "ForsetiClient can't acquire the lock because another transaction holds it",
    "Neo.TransientError.General.DatabaseUnavailable": "The database is not currently available",
  ], writeWords: ["create", "merge", "set", "delete", "remove"],
  isCode: { $0.hasPrefix("Neo.") || BoltFailure.classes.flatMap(\.names).contains($0) },
  possibleErrors: { target in
    // A read takes no locks.
    let name = target.isWrite ? "Transaction.DeadlockDetected" : "General.DatabaseUnavailable"
    return target.operation == "rollback" ? [] : ["Neo.TransientError." + name]
  },
  abort: { $0 == "commit" || $0 == "rollback" ? "ROLLBACK" : nil })
