FROM maven:3.9-eclipse-temurin-17 AS build
WORKDIR /chat
COPY pom.xml .
COPY src src
RUN mvn --batch-mode --quiet package

FROM eclipse-temurin:17-jre
COPY --from=build /chat/target/chat.jar /chat.jar
USER nobody
ENTRYPOINT ["java", "-Xmx256m", "-XX:+ExitOnOutOfMemoryError", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-jar", "/chat.jar"]
