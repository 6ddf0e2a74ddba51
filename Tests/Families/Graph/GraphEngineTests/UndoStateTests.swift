import EngineAPI
import TestKit
import Testing

@testable import GraphEngine

/// The engine's part in an exact `\undo`.
@Suite struct UndoStateTests {
  @Test func digestCoversRandomValues() throws {
    try FamilyHarness.checkDigest(
      graphEngineFamily, after: ["CREATE (:A);"], of: "CREATE ({u: randomUUID()});")
  }

  private let changes = [
    "CREATE (:A)-[:R {w: 2}]->(:A);",
    "CALL gds.graph.project('g', 'A', 'R', {relationshipProperties: 'w'});",
    "CALL gds.degree.mutate('g', {mutateProperty: 'd'});",
  ]

  @Test func projectionsCountAsChanges() throws {
    let harness = try FamilyHarness(graphEngineFamily)
    for line in changes + ["CALL gds.graph.drop('g');"] { #expect(harness.countsAsChange(line)) }
    #expect(!harness.countsAsChange("CALL gds.graph.drop('g', false);"))
  }

  @Test func imageKeepsProjections() throws {
    try FamilyHarness.checkImage(
      graphEngineFamily, after: changes + ["CREATE (:A);"],
      keeps: [
        "CALL gds.graph.nodeProperty.stream('g', 'd');",
        "CALL gds.degree.stream('g', {relationshipWeightProperty: 'w'});",
      ])
  }
}
