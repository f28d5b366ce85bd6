package dev.requorum.fabric8.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategy;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.deser.std.StdDelegatingDeserializer;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.StdDelegatingSerializer;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializerBase;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.fasterxml.jackson.databind.util.Converter;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import dev.requorum.ports.Reason;
import dev.requorum.ports.Worded;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.record.Kept;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.LossEvidence;
import dev.requorum.ports.record.Missing;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import dev.requorum.ports.record.Survivor;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;

/**
 * Binds the records of the ports to JSON. Each component is a field of the same name, unless {@link
 * StoredNames} has another one. Only a list or an optional component may be missing.
 */
final class RecordBinding {

  static final ObjectMapper JSON =
      JsonMapper.builder()
          .addModules(new Jdk8Module(), textTypes(), storedForms())
          .propertyNamingStrategy(new StoredNames())
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .withConfigOverride(
              List.class,
              lists -> lists.setSetterInfo(JsonSetter.Value.construct(Nulls.AS_EMPTY, Nulls.FAIL)))
          .build()
          .setDefaultPropertyInclusion(JsonInclude.Include.NON_ABSENT);

  private RecordBinding() {}

  private static SimpleModule storedForms() {
    SimpleModule types = new SimpleModule();
    addForm(
        types, LastKnown.class, StoredLastKnown.class, StoredLastKnown::of, StoredLastKnown::read);
    addForm(
        types,
        RestoreTry.class,
        StoredRestoreTry.class,
        StoredRestoreTry::of,
        StoredRestoreTry::read);
    addForm(
        types,
        LossEvidence.class,
        StoredLossEvidence.class,
        StoredLossEvidence::of,
        StoredLossEvidence::read);
    addForm(types, RecoveryPlan.class, StoredPlan.class, StoredPlan::of, StoredPlan::read);
    return types;
  }

  private static <T, S> void addForm(
      SimpleModule types, Class<T> type, Class<S> form, Function<T, S> write, Function<S, T> read) {
    types.addSerializer(type, new StdDelegatingSerializer(new Conversion<>(type, form, write)));
    types.addDeserializer(
        type, new StdDelegatingDeserializer<>(new Conversion<>(form, type, read)));
  }

  private record Conversion<I, O>(Class<I> from, Class<O> to, Function<I, O> function)
      implements Converter<I, O> {

    @Override
    public O convert(I value) {
      return function.apply(value);
    }

    @Override
    public JavaType getInputType(TypeFactory types) {
      return types.constructType(from);
    }

    @Override
    public JavaType getOutputType(TypeFactory types) {
      return types.constructType(to);
    }
  }

  private static SimpleModule textTypes() {
    SimpleModule types = new SimpleModule();
    addText(types, Instant.class, Instant::parse, "a time such as 2026-01-31T12:00:00Z");
    addText(types, Duration.class, Duration::parse, "an ISO 8601 duration such as PT59.5S");
    addText(types, MemberId.class, MemberId::parse, "an id in hexadecimal");
    addText(types, ClusterId.class, ClusterId::parse, "an id in hexadecimal");
    addWords(types, Phase.class);
    addWords(types, Step.class);
    addWords(types, Reason.class);
    addWords(types, Missing.class);
    addWords(types, Kept.class);
    addWords(types, Strategy.class);
    addWords(types, Survivor.Basis.class);
    return types;
  }

  private static <E extends Enum<E> & Worded> void addWords(SimpleModule types, Class<E> type) {
    addText(types, type, word -> Worded.of(type, word), "a word that is known here");
  }

  private static <T> void addText(
      SimpleModule types, Class<T> type, Function<String, T> parser, String valid) {
    types.addSerializer(
        type,
        new ToStringSerializerBase(type) {
          @Override
          public String valueToString(Object value) {
            return value instanceof Worded worded ? worded.word() : value.toString();
          }
        });
    types.addDeserializer(
        type,
        new JsonDeserializer<T>() {
          @Override
          public T deserialize(JsonParser json, DeserializationContext context) throws IOException {
            try {
              return parser.apply(json.getText());
            } catch (DateTimeException | IllegalArgumentException e) {
              String problem = "is \"%s\", which is not %s".formatted(json.getText(), valid);
              throw new JsonMappingException(json, problem, e);
            }
          }
        });
  }

  private static final class StoredNames extends PropertyNamingStrategy {

    private static final long serialVersionUID = 1L;

    @Override
    public String nameForGetterMethod(MapperConfig<?> config, AnnotatedMethod getter, String name) {
      return stored(getter, name);
    }

    @Override
    public String nameForConstructorParameter(
        MapperConfig<?> config, AnnotatedParameter parameter, String name) {
      return stored(parameter, name);
    }

    private static String stored(AnnotatedMember component, String name) {
      return switch (component.getDeclaringClass().getSimpleName() + "." + name) {
        case "Commitment.copy" -> "preservedCopy";
        case "DataLoss.clusterAfter" -> "clusterIdAfter";
        case "DataLoss.clusterBefore" -> "clusterIdBefore";
        case "DataLoss.lostAtLeast" -> "lostRevisionsAtLeast";
        case "LastSeen.at" -> "seenAt";
        case "Progress.since" -> "stepSince";
        default -> component.getRawType() == MemberId.class ? "memberId" : name;
      };
    }
  }
}
