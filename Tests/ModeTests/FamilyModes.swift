import EngineAPI
import Foundation
import TestKit
import Topologies

/// A family's cases and modes, and the rules for what may differ.
struct FamilyModes {
  static var all: [FamilyModes] {
    [sql, document, keyValue, wideColumn, graph, search, stream, queue]
  }

  static let root = URL(filePath: #filePath).deletingLastPathComponent()
    .deletingLastPathComponent().deletingLastPathComponent()

  let family: Family
  let folder: String
  let suites: [String]
  /// The number of cases that `make test` runs.
  let sampleCount: Int
  /// The statements whose results have a defined order.
  let ordering: TextPattern
  /// The statements that show statistics, plans or storage, which any mode may change.
  let internals: TextPattern
  let topologies: [String]
  /// The statements whose results depend on the number and names of servers.
  let deployment: TextPattern
  /// The refusals on a topology that are not in the category `unsupported`.
  var refusal = "not supported"
  /// The members of a result that describe the cluster.
  var clusterFields: Set<String> = []
  var ownModes: [Mode] = []
  /// Does for a golden script what the family's own test harness does.
  var prepare: (inout ModeCase) -> Void = { _ in }

  var modes: [Mode] {
    let common: [Mode] = [
      .reopened(afterCheckpoint: false), .reopened(afterCheckpoint: true), .undone, .forked,
    ]
    return (ownModes + common + topologies.map(mode(on:))).map { mode in
      mode.with { $0.rules.append(.init("it shows statistics, plans or storage", internals)) }
    }
  }

  /// A topology with settings is named after the first, as in `sharded-by`.
  func mode(on topology: String) -> Mode {
    Mode(String(topology.prefix { $0 != "=" }).replacing(" ", with: "-")).with {
      $0.family = { try Topology(parsing: topology.components(separatedBy: " ")).replicating($0) }
      ($0.reorders, $0.refusal) = (true, "^unsupported|\(refusal)")
      $0.ignoredFields = clusterFields.union(["notices"])
      $0.rules = [.init("it depends on the servers, or returns a server's own handle", deployment)]
      $0.obstacle = { step, _ in
        switch step {
        case .advance, .crash: "a cluster has its own time and failures"
        default: nil
        }
      }
    }
  }

  func goldenCases() throws -> [ModeCase] {
    try GoldenScript.all(in: "../Families/\(folder)/\(folder)EngineTests/Scripts").flatMap {
      let file = $0.path.components(separatedBy: "/Scripts/").last ?? ""
      var cases = ModeCase.all(in: $0, named: "\(family.name)/\(file)")
      for index in cases.indices { prepare(&cases[index]) }
      return cases
    }
  }

  /// Empty without the outside cases, which `Scripts/record-conformance` then reports.
  func conformanceCases() throws -> [ModeCase] {
    try suites.map { Self.root.appending(path: ".build/modes/\($0).jsonl") }
      .filter { FileManager.default.fileExists(atPath: $0.path) }
      .flatMap(ModeCase.all(recordedIn:))
  }
}
