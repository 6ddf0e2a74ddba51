import EngineAPI

package let graphNames = FamilyNames(
  "cypher", aliases: ["neo4j"], clientNames: ["cypher-shell"],
  fileExtensions: ["cypher", "cyp"], sharedFileExtensions: ["cql"],
  schemes: ["bolt", "bolt+s", "bolt+ssc", "neo4j", "neo4j+s", "neo4j+ssc"])
