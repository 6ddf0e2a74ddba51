import EngineAPI

package let graphNames = FamilyNames(
  "cypher", aliases: ["neo4j"], clientNames: ["cypher-shell"],
  fileExtensions: ["cypher", "cyp"], sharedFileExtensions: ["cql"],
  schemes: ["bolt", "bolt+s", "bolt+ssc", "neo4j", "neo4j+s", "neo4j+ssc"])

/// The Neo4j version that clients are told. Libraries choose their queries by it.
package let cypherServerVersion = "5.24.0"
